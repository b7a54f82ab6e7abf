package io.biplane.scenario.script;

/**
 * Random integers from {@code low} to {@code low + count - 1}, with the distributions and parameter
 * ranges of pgbench's manual.
 */
record Distributions(long low, long count, Scope random) {
    static Distributions between(long low, long high, Scope random) {
        if (high < low) {
            throw ScriptError.badArgument("the random range " + low + " to " + high + " is empty");
        }
        if (high - low + 1 <= 0) {
            throw ScriptError.outOfRange("the random range is too large");
        }
        return new Distributions(low, high - low + 1, random);
    }

    long uniform() {
        return low + Math.unsignedMultiplyHigh(random.nextLong(), count);
    }

    /** An exponential distribution, truncated at {@code parameter}, by inversion. */
    long exponential(double parameter) {
        if (!(parameter > 0)) {
            throw ScriptError.badArgument("the parameter of random_exponential must be above 0");
        }
        double mass = -StrictMath.expm1(-parameter);
        return at(-StrictMath.log1p(-mass * (1 - random.nextDouble())) / parameter);
    }

    /** A normal distribution, truncated at {@code parameter} standard deviations (Box-Muller). */
    long gaussian(double parameter) {
        if (!(parameter >= 2)) {
            throw ScriptError.badArgument("the parameter of random_gaussian must be at least 2");
        }
        double normal;
        do {
            normal = StrictMath.sqrt(-2 * StrictMath.log(random.nextDouble()))
                    * StrictMath.sin(2 * Math.PI * random.nextDouble());
        } while (Math.abs(normal) >= parameter);
        return at((normal / parameter + 1) / 2);
    }

    /** Source: Devroye, "Non-Uniform Random Variate Generation", 1986, pp. 550-551. */
    long zipfian(double parameter) {
        if (!(parameter >= 1.001 && parameter <= 1000)) {
            throw ScriptError.badArgument(
                    "the parameter of random_zipfian must be from 1.001 to 1000");
        }
        double b = StrictMath.pow(2, parameter - 1);
        while (true) {
            double x = Math.floor(StrictMath.pow(random.nextDouble(), -1 / (parameter - 1)));
            if (x <= count) {
                double t = StrictMath.pow(1 + 1 / x, parameter - 1);
                if (random.nextDouble() * x * (t - 1) / (b - 1) <= t / b) {
                    return low + (long) x - 1;
                }
            }
        }
    }

    private long at(double fraction) {
        return low + Math.min(count - 1, (long) (fraction * count));
    }
}
