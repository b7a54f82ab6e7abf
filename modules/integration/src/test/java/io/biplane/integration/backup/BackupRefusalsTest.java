package io.biplane.integration.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.integration.fixture.BackupCluster;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.format.Coverage;
import io.biplane.recovery.format.DataFile;
import io.biplane.recovery.format.Manifest;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Bad statements and bad files. Each error names its object, and nothing changes. */
class BackupRefusalsTest extends BackupCluster {
    private static final String MANIFEST = "BACKUP_MANIFEST";

    @BeforeEach
    void backUp() {
        load(200);
        run(
                "main",
                "SET CLUSTER SETTING bulkio.backup.file_size = '1KiB'",
                "CREATE DATABASE shop",
                "CREATE TABLE shop.t (k INT8 PRIMARY KEY)",
                "BACKUP INTO " + URI);
    }

    private void assertRefused(String virtualCluster, String sql, String code, String text) {
        assertThat(test.error(virtualCluster, sql)).as(sql).startsWith(code).contains(text);
    }

    private void assertRestoreFails(String code, String text) {
        assertRefused("other", "RESTORE FROM " + LATEST, code, text);
        assertThat(test.rows("other", "SHOW TABLES")).isEmpty();
        assertThat(columns("other", "SHOW DATABASES", "database_name")).doesNotContain("shop");
        assertThat(storedKeys("other")).isZero();
    }

    @Test
    void when_aStatementIsInvalid_then_itIsRefusedAndWritesNoFile() {
        run("main", "BACKUP TABLE t INTO 's3://bucket/part'");
        TreeMap<String, Bytes> before = new TreeMap<>(objects());
        String cases = """
                main   | BACKUP INTO @uri AS OF SYSTEM TIME '1h'                | XXUUU | in the future
                main   | BACKUP INTO 'gs://bucket/c'                            | XXUUU | unsupported storage scheme: "gs"
                main   | BACKUP INTO 'nodelocal://1/../c'                       | XXUUU | outside of external-io-dir
                main   | BACKUP INTO 'external://nowhere'                       | 42704 | nowhere
                main   | BACKUP INTO @uri WITH fast                             | 42601 | invalid option "fast"
                main   | BACKUP INTO @uri WITH detached, detached               | 42601 | multiple times
                main   | BACKUP INTO @uri WITH detached = 3                     | 42601 | TRUE or FALSE
                main   | BACKUP INTO @uri WITH kms = 'x'                        | 0A000 | kms
                main   | BACKUP INTO newest IN @uri                             | 42601 | newest
                main   | BACKUP TABLE nothing INTO @uri                         | 42P01 | nothing
                main   | BACKUP TABLE pg_class INTO @uri                        | 42809 | pg_class
                main   | BACKUP DATABASE nothing INTO @uri                      | 3D000 | nothing
                main   | BACKUP DATABASE system INTO @uri                       | 0A000 | system
                main   | BACKUP VIRTUAL CLUSTER other INTO @uri                 | 42501 | only the system tenant can backup other tenants
                system | BACKUP VIRTUAL CLUSTER nothing INTO @uri               | 42704 | nothing
                system | BACKUP VIRTUAL CLUSTER 1 INTO @uri                     | 22023 | other than system
                main   | BACKUP INTO LATEST IN 's3://bucket/none'               | 58P01 | s3://bucket/none
                main   | BACKUP INTO '/2000' IN @uri                            | 58P01 | 2000/BACKUP_MANIFEST
                main   | BACKUP TABLE t INTO @latest                            | XXUUU | to a cluster backup
                main   | BACKUP INTO @latest AS OF SYSTEM TIME '-1h'            | XXUUU | must be greater than the previous backup's end time
                other  | BACKUP INTO @latest                                    | XXUUU | belongs to another cluster
                main   | RESTORE FROM @latest                                   | XXUUU | found 3 descriptors: [shop, t, t]
                other  | RESTORE FROM LATEST IN @part                           | XXUUU | full cluster BACKUP files
                other  | RESTORE FROM '../part' IN @uri                         | XXUUU | outside of the s3 folder
                other  | RESTORE FROM @latest AS OF SYSTEM TIME '1h'            | XXUUU | do not cover requested time
                other  | RESTORE FROM @latest AS OF SYSTEM TIME '-1h'           | XXUUU | 'revision_history'
                main   | RESTORE TABLE t FROM @latest                           | 42P07 | "t" already exists
                other  | RESTORE TABLE t, shop.t FROM @latest WITH into_db = postgres | 42P07 | "t" already exists
                other  | RESTORE TABLE nothing FROM @latest                     | 42P01 | nothing
                other  | RESTORE TABLE shop.t FROM @latest                      | XXUUU | "shop" needs to exist
                other  | RESTORE TABLE t FROM @latest WITH into_db = 'system'   | XXUUU | "system" needs to exist
                other  | RESTORE TABLE t FROM @latest WITH into_db              | 42601 | requires a name
                other  | RESTORE TABLE t FROM @latest WITH new_db_name = 'x'    | 42601 | "new_db_name" for RESTORE TABLE
                main   | RESTORE DATABASE shop FROM @latest                     | 42P04 | "shop" already exists
                other  | RESTORE DATABASE shop, postgres FROM @latest WITH new_db_name = 'x' | XXUUU | single target
                other  | RESTORE DATABASE defaultdb FROM LATEST IN @part WITH new_db_name = 'x' | XXUUU | all tables of database "defaultdb"
                other  | RESTORE VIRTUAL CLUSTER main FROM @latest              | 42501 | only the system tenant can restore other tenants
                system | RESTORE VIRTUAL CLUSTER main FROM @latest              | 42710 | "main" already exists
                system | RESTORE VIRTUAL CLUSTER 9 FROM @latest                 | XXUUU | tenant 9 not in backup
                system | RESTORE VIRTUAL CLUSTER 3 FROM @latest WITH virtual_cluster_name = 'A B' | 42601 | invalid tenant name
                """;
        cases.replace("@uri", URI)
                .replace("@latest", LATEST)
                .replace("@part", "'s3://bucket/part'")
                .lines()
                .map(line -> line.split(" +\\| "))
                .forEach(row -> assertRefused(row[0], row[1], row[2], row[3]));

        assertThat(objects()).isEqualTo(before);
        assertThat(storedKeys("other")).isZero();
        assertThat(test.rows("system", "SHOW VIRTUAL CLUSTERS")).hasSize(3);
    }

    @Test
    void when_theUserIsNoAdminOrInATransactionOrTheFeatureIsOff_then_itIsRefused() {
        run("main", "CREATE USER ann", TRUST_ALL);
        List<String> answers = answersTo(
                "ann",
                "main",
                "BACKUP INTO " + URI,
                "RESTORE FROM " + LATEST,
                "SHOW BACKUPS IN " + URI);
        assertThat(answers).filteredOn(line -> line.contains("C=42501")).hasSize(3);

        TestClient root = test.client("root");
        root.connect("n1", "main");
        root.execute("BEGIN");
        assertThat(root.execute("BACKUP INTO " + URI).error().orElseThrow().code())
                .isEqualTo("25001");

        run(
                "other",
                "SET CLUSTER SETTING feature.backup.enabled = false",
                "SET CLUSTER SETTING feature.restore.enabled = false");
        assertRefused("other", "BACKUP INTO " + URI, "57000", "feature BACKUP was disabled");
        assertRestoreFails("57000", "feature RESTORE was disabled");
    }

    @Test
    void when_theTimeOrTheChainsEndWasCollected_then_theBackupFailsAndLeavesNoData() {
        run("main", "ALTER TABLE t CONFIGURE ZONE USING gc.ttlseconds = 2");
        String asOf = asOfNow();
        run("main", "DELETE FROM t WHERE k < 100");
        test.runFor(15);
        // An idle range collects when a read needs it to.
        assertRefused("main", "SELECT * FROM t" + asOf, "XXUUU", "GC threshold");
        List<String> before = files(".dat");

        assertRefused(
                "main", "BACKUP INTO " + URI + asOf, "XXUUU", "must be after replica GC threshold");
        assertRefused(
                "main", "BACKUP INTO " + LATEST, "XXUUU", "must be after replica GC threshold");
        assertThat(files(".dat")).isEqualTo(before);
        assertThat(files(MANIFEST)).hasSize(1);

        run("main", "BACKUP INTO " + URI + " WITH revision_history");
        assertRefused(
                "other",
                "RESTORE FROM " + LATEST + asOf,
                "XXUUU",
                "only has revision history from");
    }

    @Test
    void when_aFileIsMissingDamagedOrSwapped_then_theRestoreNamesItAndLeavesNothing() {
        run("main", "DELETE FROM t WHERE k = 1", "BACKUP INTO " + LATEST, "BACKUP INTO " + LATEST);
        List<String> data = files(".dat");
        List<String> manifests = files(MANIFEST);
        for (String name : List.of(
                data.get(1),
                data.get(data.size() - 1),
                manifests.get(0),
                manifests.get(1),
                BUCKET + "LATEST")) {
            String path = name.substring(BUCKET.length());
            Bytes intact = objects().remove(name);
            assertRestoreFails("58P01", path.equals("LATEST") ? "latest backup" : path);

            byte[] flipped = intact.array().clone();
            flipped[flipped.length / 2] ^= 1;
            objects().put(name, Bytes.wrap(flipped));
            assertRestoreFails("XX001", path);
            assertRefused(
                    "other", "SHOW BACKUP FROM " + LATEST + " WITH check_files", "XX001", path);

            objects().put(name, objects().get(data.get(0)));
            assertRestoreFails("XX001", path);
            objects().put(name, intact);
        }
        run("other", "RESTORE FROM " + LATEST);
        assertThat(table("other", "t")).isEqualTo(table("main", "t"));
    }

    @Test
    void when_aVirtualClustersRestoreFails_then_itsNameIsFreeAndItsDataGone() {
        String restore = "RESTORE VIRTUAL CLUSTER main FROM " + LATEST
                + " WITH virtual_cluster_name = 'copy'";
        Manifest manifest = manifest();
        String last =
                files(manifest.files().get(manifest.files().size() - 1).name()).get(0);
        Bytes intact = objects().remove(last);

        assertRefused("system", restore, "58P01", ".dat");
        assertThat(test.rows("system", "SHOW VIRTUAL CLUSTERS")).hasSize(3);
        assertThat(storedKeys(new TenantId(5))).isZero();

        objects().put(last, intact);
        run("system", restore);
        assertThat(storedKeys("copy")).isEqualTo(200);
    }

    private Manifest manifest() {
        return Manifest.decode("", objects().get(files(MANIFEST).get(0)).array());
    }

    private void rewrite(
            Manifest old, Coverage coverage, List<DataFile> files, List<KeyVersion> metadata) {
        Manifest changed = new Manifest(
                old.jobId(),
                coverage,
                old.previous(),
                old.start(),
                old.end(),
                old.revisionsFrom(),
                files,
                metadata);
        objects().put(files(MANIFEST).get(0), Bytes.wrap(changed.encode()));
    }

    @Test
    void when_aManifestNamesKeysOfAnotherTenant_then_itIsRefused() {
        Manifest old = manifest();
        DataFile file = old.files().get(0);
        TenantId foreign = new TenantId(9);
        Key foreignUser = SystemTables.user(foreign, "eve");

        rewrite(
                old,
                old.coverage(),
                List.of(new DataFile(
                        file.digest(), file.tableId(), TenantKeys.span(foreign), file.counts())),
                old.metadata());
        assertRestoreFails("XX001", "/Tenant/9");

        rewrite(
                old,
                old.coverage(),
                old.files(),
                List.of(new KeyVersion(foreignUser, old.end(), Optional.of(RowCodec.encode("")))));
        assertRestoreFails("XX001", "/Tenant/9");

        byte[] content = DataFile.encode(
                List.of(new KeyVersion(foreignUser, old.end(), Optional.of(new byte[1]))));
        DataFile planted =
                new DataFile(DataFile.digest(content), file.tableId(), file.span(), file.counts());
        objects()
                .put(files(MANIFEST).get(0).replace(MANIFEST, planted.name()), Bytes.wrap(content));
        rewrite(old, old.coverage(), List.of(planted), old.metadata());
        assertRestoreFails("XX001", planted.name());
    }

    @Test
    void when_aManifestsRowsCannotBeDecoded_then_itIsCalledDamaged() {
        Manifest old = manifest();
        for (int i = 0; i < old.metadata().size(); i++) {
            List<KeyVersion> rows = new ArrayList<>(old.metadata());
            rows.set(i, new KeyVersion(rows.get(i).key(), old.end(), Optional.of(new byte[] {1})));
            rewrite(old, old.coverage(), old.files(), rows);
            assertRestoreFails("XX001", MANIFEST);
        }
    }

    @Test
    void when_theBackupIsOfANewerVersion_then_itIsRefused() {
        moveTo(ClusterConfig.of(3, TestCluster.V25_2).with(VirtualClusterConfig.of("other", 1)));

        assertRestoreFails("XXUUU", "from version 25.4 is newer than current version 25.2");
        assertRefused(
                "system",
                "RESTORE VIRTUAL CLUSTER main FROM " + LATEST,
                "XXUUU",
                "newer than current version");
    }
}
