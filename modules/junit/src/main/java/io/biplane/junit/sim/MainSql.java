package io.biplane.junit.sim;

import java.util.List;

/** SQL for the virtual cluster of the scenario's first load. */
final class MainSql implements Sql {
    private static Sql it() {
        return new RunSql(RunningTest.here().mainVirtualCluster());
    }

    @Override
    public List<List<Object>> query(String sql) {
        return it().query(sql);
    }

    @Override
    public String execute(String sql) {
        return it().execute(sql);
    }

    @Override
    public void transaction(String... statements) {
        it().transaction(statements);
    }

    @Override
    public String refusal(String sql) {
        return it().refusal(sql);
    }
}
