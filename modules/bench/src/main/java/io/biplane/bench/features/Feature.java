package io.biplane.bench.features;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A feature and its input. Each command ends with 0 only if the feature has done its work. */
enum Feature {
    RUN("run, %,d virtual seconds", 6),
    LINT("lint, %,d tables", 20),
    SWEEP("sweep, %,d values", 2),
    BACKUP("backup and restore, %,d rows", 1_000),
    FAILOVER("replication and failover, %,d rows", 1_000),
    SCHEMA_CHANGES("schema changes through psql, %,d tables", 10),
    REGIONAL_TABLE("a regional table through psql, %,d rows", 30);

    private static final String LOAD = """
            scenario: a load
            clusters: { east: { nodes: 3 } }
            load: { kv: { workload: kv, clients: 4, rate: 50/s } }
            horizon: %ds
            expect: { always: [no_lost_writes(kv)] }
            """;

    /** Takes the rows, the key {@code streams} or nothing, and a step with the id {@code copy}. */
    private static final String COPY = """
            scenario: a table is copied to another cluster
            clusters: { east: { nodes: 3 }, west: { nodes: 3 } }
            %2$s
            timeline:
              - at: 0s
                id: fill
                sql:
                  virtual_cluster: east.main
                  statement: CREATE TABLE t AS SELECT n, repeat('x', 100) AS v FROM generate_series(1, %1$d) AS n
              %3$s
              - { after: copy, sql: { virtual_cluster: west.main, statement: "SELECT count(*) FROM t", rows: [[%1$d]] } }
            horizon: %4$s
            strict: true
            """;

    private final String label;
    private final int small;

    Feature(String label, int small) {
        this.label = label;
        this.small = small;
    }

    /** The size of the small input. */
    int small() {
        return small;
    }

    String label(int size) {
        return String.format(Locale.ROOT, label, size);
    }

    /** Writes the input into {@code folder}, and returns the arguments of {@code biplane}. */
    List<String> command(Path folder, int size) throws IOException {
        return switch (this) {
            case RUN -> run(folder, String.format(Locale.ROOT, LOAD, size));
            case LINT -> List.of("lint", write(folder, "schema.sql", tables(size)));
            case SWEEP ->
                List.of(
                        "sweep",
                        write(folder, "load.yaml", String.format(Locale.ROOT, LOAD, 2)),
                        "--seeds=1",
                        "--vary=load.kv.keys="
                                + IntStream.range(10, 10 + size)
                                        .mapToObj(String::valueOf)
                                        .collect(Collectors.joining(",")),
                        out(folder));
            case BACKUP -> run(folder, String.format(Locale.ROOT, COPY, size, "", """
                    - { after: fill, id: full, backup: { virtual_cluster: east.main, into: s3://b/main } }
                      - { after: full, id: copy, restore: { virtual_cluster: west.main, from: s3://b/main } }
                    """, "15s"));
            case FAILOVER ->
                run(
                        folder,
                        String.format(
                                Locale.ROOT,
                                COPY,
                                size,
                                "streams: { dr: { from: east.main, to: west.main } }",
                                "- { at: 40s, id: copy, failover: dr }",
                                "70s"));
            case SCHEMA_CHANGES -> psql(folder, "nodes: 3", tables(size));
            case REGIONAL_TABLE ->
                psql(folder, "nodes: 3, regions: [a, b, c]", """
                    CREATE DATABASE shop PRIMARY REGION a REGIONS a, b, c;
                    CREATE TABLE shop.users (id INT8 PRIMARY KEY, email STRING UNIQUE) LOCALITY REGIONAL BY ROW;
                    """ + repeated(size, """
                    INSERT INTO shop.users VALUES (%1$d, '%1$d@example.com');
                    SELECT id FROM shop.users WHERE email = '%1$d@example.com';
                    """));
        };
    }

    /** Each has an index, and a foreign key to the one before it. */
    private static String tables(int count) {
        return "CREATE TABLE t0 (id INT8 PRIMARY KEY);\n" + repeated(count, """
                CREATE TABLE t%1$d (id INT8 PRIMARY KEY, name STRING, parent INT8 REFERENCES t%2$d);
                CREATE INDEX ON t%1$d (name);
                """);
    }

    /** @param format takes a number from 1 to {@code count}, and the one before it */
    private static String repeated(int count, String format) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(n -> String.format(Locale.ROOT, format, n, n - 1))
                .collect(Collectors.joining());
    }

    private static List<String> run(Path folder, String scenario) throws IOException {
        return List.of("run", write(folder, "scenario.yaml", scenario), "--seed=1", out(folder));
    }

    private static List<String> psql(Path folder, String cluster, String script)
            throws IOException {
        String scenario = String.format(Locale.ROOT, """
                scenario: a script in real time
                clusters: { east: { %s } }
                network: { between_regions: 1ms }
                horizon: 1h
                """, cluster);
        return List.of(
                "exec",
                write(folder, "scenario.yaml", scenario),
                "--seed=1",
                "--record=" + folder.resolve("session"),
                "--",
                "sh",
                "-c",
                "psql -Xq -v ON_ERROR_STOP=1 -o /dev/null -f \"$0\" \"$DATABASE_URL\"",
                write(folder, "script.sql", script));
    }

    private static String out(Path folder) {
        return "--out=" + folder.resolve("out");
    }

    private static String write(Path folder, String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }
}
