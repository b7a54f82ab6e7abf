package io.biplane.junit.sim;

import java.util.List;

/** SQL for the virtual cluster of the scenario's first load. */
final class MainSql implements Sql {
    private static Sql it() {
        return new RunSql(RunningTest.here().mainVirtualCluster());
    }

    @Override
    public List<List<Object>> query(String sql, Object... parameters) {
        return it().query(sql, parameters);
    }

    @Override
    public String execute(String sql, Object... parameters) {
        return it().execute(sql, parameters);
    }

    @Override
    public Session session() {
        return it().session();
    }

    @Override
    public void transaction(String... statements) {
        it().transaction(statements);
    }

    @Override
    public String refusal(String sql, Object... parameters) {
        return it().refusal(sql, parameters);
    }
}
