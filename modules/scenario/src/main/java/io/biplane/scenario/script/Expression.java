package io.biplane.scenario.script;

import java.util.List;

/** An expression of {@code \set} or {@code \if}. Its values are those of {@link Values}. */
interface Expression {
    /** @throws ScriptError if an operand has the wrong type or is out of range */
    Object evaluate(Scope scope);

    record Constant(Object value) implements Expression {
        @Override
        public Object evaluate(Scope scope) {
            return value;
        }
    }

    record Variable(String name) implements Expression {
        @Override
        public Object evaluate(Scope scope) {
            return scope.value(name);
        }
    }

    /** An operator or function, which returns NULL if an argument is NULL. */
    record Call(Builtin function, List<Expression> arguments) implements Expression {
        @Override
        public Object evaluate(Scope scope) {
            Object[] values = new Object[arguments.size()];
            boolean hasNull = false;
            for (int i = 0; i < values.length; i++) {
                values[i] = arguments.get(i).evaluate(scope);
                hasNull |= values[i] == Values.Null.NULL;
            }
            return hasNull ? Values.Null.NULL : function.apply(values, scope);
        }
    }

    /** {@code AND} or {@code OR}. The right side is evaluated only if it is needed. */
    record Logic(boolean isOr, Expression left, Expression right) implements Expression {
        @Override
        public Object evaluate(Scope scope) {
            Object value = left.evaluate(scope);
            if (value != Values.Null.NULL && Values.bool(value) != isOr) {
                value = right.evaluate(scope);
            }
            return value == Values.Null.NULL ? value : Values.bool(value);
        }
    }

    /** {@code IS NULL}, {@code IS TRUE} or {@code IS FALSE}. */
    record Is(Expression operand, Object constant) implements Expression {
        @Override
        public Object evaluate(Scope scope) {
            return operand.evaluate(scope).equals(constant);
        }
    }

    /** One branch of {@code CASE}. */
    record When(Expression condition, Expression then, Expression otherwise) implements Expression {
        @Override
        public Object evaluate(Scope scope) {
            return (Values.isTrue(condition.evaluate(scope)) ? then : otherwise).evaluate(scope);
        }
    }
}
