package io.biplane.base.async;

record TestProblem(String message) implements Problem {
    ProblemException thrown() {
        return new ProblemException(message) {
            private static final long serialVersionUID = 1L;

            @Override
            public Problem error() {
                return TestProblem.this;
            }
        };
    }
}
