package io.hcp.e2e.cost;

import io.hcp.testbed.bench.EngineBench;

/**
 * Prints the median milliseconds that planning an unchanged tenant takes. The argument is the number of tenants. This
 * class also runs on the class path of an earlier commit, so it may use only the API of that commit.
 */
final class PlanTimeProcess {
    private PlanTimeProcess() {}

    public static void main(String[] arguments) {
        System.out.println(EngineBench.measure(Integer.parseInt(arguments[0])).planMillis());
    }
}
