package io.biplane.scenario.language.bind;

import io.biplane.scenario.language.grammar.BackupKeys;
import io.biplane.scenario.language.grammar.MachineFaultKeys;
import io.biplane.scenario.language.grammar.RolloutKeys;
import io.biplane.scenario.language.grammar.StreamKeys;
import io.biplane.scenario.language.grammar.VerbKeys;
import io.biplane.scenario.language.grammar.VerbShape;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.SettingSpec;
import io.biplane.scenario.model.StreamSpec;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.ActorName;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.ClientFault;
import io.biplane.scenario.timeline.LinkNoise;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.MarkVerb;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.ObjectStoreOutage;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.RangeRef;
import io.biplane.scenario.timeline.Remedy;
import io.biplane.scenario.timeline.StreamVerb;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.Verb;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Binds a verb's fields to its record, and checks the names in it. One entry a verb. */
final class VerbBinder {
    private final Known known;
    private final Map<String, Function<Fields, Verb>> binders = new LinkedHashMap<>();

    VerbBinder(Known known) {
        this.known = known;
        addOperations();
        addVersions();
        addProcessFaults();
        addNetworkFaults();
        addMachineFaults();
        addClientFaults();
        addBackups();
        addStreams();
    }

    /** The verbs that can be bound; a test compares them with the language's. */
    List<String> words() {
        return List.copyOf(binders.keySet());
    }

    /** The verb's record. */
    Verb bind(String word, Fields fields) {
        return binders.get(word).apply(fields);
    }

    private void add(VerbShape verb, Function<Fields, Verb> binder) {
        binders.put(verb.word(), binder);
    }

    private void addOperations() {
        add(
                VerbKeys.DRAIN,
                fields -> new ProcessVerb.Drain(
                        nodes(fields),
                        fields.value(VerbKeys.WAIT),
                        fields.value(VerbKeys.SHUTDOWN)));
        add(
                VerbKeys.RESTART,
                fields -> new ProcessVerb.Restart(
                        nodes(fields),
                        fields.optional(VerbKeys.OTHER_VERSION),
                        fields.optional(VerbKeys.EXPECT_ERROR)));
        add(VerbKeys.ADD_NODE, fields -> {
            List<Target> nodes = fields.value(VerbKeys.NODE);
            return new ProcessVerb.AddNode(nodes.stream().map(known::spare).toList());
        });
        add(VerbKeys.MOVE_NODE, fields -> {
            Target node = known.target(fields.value(VerbKeys.MOVED));
            Target spare = known.spare(fields.value(VerbKeys.SPARE));
            return new ProcessVerb.MoveNode(
                    known.ofCluster(List.of(node), spare.toString()).get(0), spare);
        });
        add(VerbKeys.MARK, fields -> new MarkVerb(fields.value(VerbKeys.MARK_NAME)));
        add(
                VerbKeys.DECOMMISSION,
                fields -> new AdminVerb.Decommission(
                        nodes(fields),
                        fields.value(VerbKeys.WIPED),
                        fields.value(VerbKeys.CHECKS),
                        fields.optional(VerbKeys.EXPECT_ERROR)));
        add(VerbKeys.STOP, fields -> new ProcessVerb.Stop(nodes(fields)));
        add(VerbKeys.SET_SETTING, this::setSetting);
        add(VerbKeys.SQL, this::sql);
        add(VerbKeys.SPLIT, this::split);
        add(VerbKeys.TRANSFER_LEASE, fields -> {
            RangeRef range = range(fields);
            return new AdminVerb.TransferLease(range, node(fields, range));
        });
        add(VerbKeys.TRANSFER_LEADERSHIP, fields -> {
            RangeRef range = range(fields);
            return new AdminVerb.TransferLeadership(range, node(fields, range));
        });
    }

    private void addBackups() {
        add(
                BackupKeys.BACKUP,
                fields -> new AdminVerb.Backup(
                        virtualCluster(fields, BackupKeys.SOURCE),
                        fields.value(BackupKeys.INTO),
                        fields.value(BackupKeys.INCREMENTAL),
                        fields.value(BackupKeys.REVISION_HISTORY),
                        fields.value(BackupKeys.AGE),
                        fields.value(BackupKeys.JUST_BEFORE_WRITE),
                        fields.optional(BackupKeys.EXPECT_ERROR)));
        add(BackupKeys.RESTORE, this::restore);
        add(BackupKeys.OUTAGE, fields -> new ObjectStoreOutage());
    }

    private Verb restore(Fields fields) {
        List<String> loads = fields.optional(BackupKeys.LOAD).orElse(List.of());
        loads.forEach(load -> known.checkLoad(load, fields.position(BackupKeys.LOAD)));
        if (fields.has(StreamKeys.CLIENTS) && !fields.has(BackupKeys.LOAD)) {
            report(
                    fields.position(StreamKeys.CLIENTS),
                    "this restore moves no clients",
                    "name the loads that move, as in load: kv");
        }
        return new AdminVerb.Restore(
                virtualCluster(fields, BackupKeys.DESTINATION),
                fields.value(BackupKeys.FROM),
                loads.stream().distinct().toList(),
                dnsTtl(fields),
                fields.optional(BackupKeys.EXPECT_ERROR));
    }

    private static Optional<Long> dnsTtl(Fields fields) {
        return fields.optional(StreamKeys.CLIENTS)
                .map(clients -> clients.value(StreamKeys.DNS_TTL));
    }

    private void addStreams() {
        add(StreamKeys.FAILOVER, this::failover);
        add(StreamKeys.FAILBACK, this::failback);
        add(StreamKeys.PAUSE, fields -> new StreamVerb.Pause(stream(fields)));
        add(StreamKeys.RESUME, fields -> new StreamVerb.Resume(stream(fields)));
    }

    private String stream(Fields fields) {
        known.checkStream(fields.value(StreamKeys.NAME), fields.position(StreamKeys.NAME));
        return fields.value(StreamKeys.NAME);
    }

    private Verb failover(Fields fields) {
        StreamVerb.Failover verb = new StreamVerb.Failover(
                stream(fields),
                fields.value(StreamKeys.TIME),
                fields.value(StreamKeys.PLANNED),
                dnsTtl(fields),
                fields.optional(StreamKeys.EXPECT_ERROR));
        if (verb.isPlanned() && verb.dnsTtlNanos().isPresent()) {
            report(
                    fields.position(StreamKeys.CLIENTS),
                    "a planned failover holds the clients and moves them itself",
                    "leave out 'clients' or 'planned'");
        }
        if (verb.isPlanned() && verb.toNanos().isPresent()) {
            known.context()
                    .report(
                            fields.position(StreamKeys.TIME),
                            Problem.Kind.MEANING,
                            "a planned failover goes to the time of the clients' last write",
                            "leave out 'to' or 'planned'");
        }
        return verb;
    }

    private Verb failback(Fields fields) {
        SourcePosition position = fields.position(StreamKeys.NAME);
        known.checkStream(fields.value(StreamKeys.NAME), position)
                .map(StreamSpec::from)
                .filter(from -> Known.isSystem(from) || known.clusters().isUnvirtualized(from))
                .filter(from -> !fields.has(StreamKeys.EXPECT_ERROR))
                .ifPresent(
                        from -> known.context()
                                .report(
                                        position,
                                        Problem.Kind.MEANING,
                                        "there is no failback to '" + from
                                                + "', because a stream cannot lead to a system virtual cluster",
                                        "replicate an application's virtual cluster of a virtualized cluster"));
        return new StreamVerb.Failback(
                fields.value(StreamKeys.NAME), fields.optional(StreamKeys.EXPECT_ERROR));
    }

    private Verb split(Fields fields) {
        RangeRef.OfTable table =
                known.wholeTable(fields.value(VerbKeys.TABLE), fields.position(VerbKeys.TABLE));
        return new AdminVerb.Split(
                table.virtualCluster(), table.table(), fields.optional(VerbKeys.SPLIT_KEY));
    }

    private Verb sql(Fields fields) {
        AdminVerb.Sql verb = new AdminVerb.Sql(
                virtualCluster(fields, VerbKeys.SQL_CLUSTER),
                fields.value(VerbKeys.STATEMENT),
                fields.optional(VerbKeys.ROWS),
                fields.optional(VerbKeys.EXPECT_ERROR));
        if (verb.rows().isPresent() && verb.refusal().isPresent()) {
            known.context()
                    .report(
                            fields.position(VerbKeys.ROWS),
                            Problem.Kind.MEANING,
                            "a statement that is refused gives no rows",
                            "leave out 'rows' or 'expect_error'");
        }
        return verb;
    }

    private Verb setSetting(Fields fields) {
        AdminVerb.SetSetting verb = new AdminVerb.SetSetting(
                virtualCluster(fields, VerbKeys.SQL_CLUSTER),
                fields.value(VerbKeys.SETTING),
                fields.value(VerbKeys.VALUE),
                fields.optional(VerbKeys.EXPECT_ERROR));
        if (verb.refusal().isEmpty()) {
            SettingSpec setting = new SettingSpec(
                    verb.setting(), verb.value(), fields.position(VerbKeys.SETTING));
            String written = verb.virtualCluster();
            String system = written.substring(0, written.indexOf('.') + 1) + Known.SYSTEM;
            new SettingCheck(known.context())
                    .check(
                            setting,
                            known.clusters().isUnvirtualized(written) ? system : written,
                            "'virtual_cluster: " + system + "'");
        }
        return verb;
    }

    private Verb rollout(Fields fields) {
        ProcessVerb.Rollout.Readiness readiness = new ProcessVerb.Rollout.Readiness(
                fields.value(RolloutKeys.PROBE_DELAY),
                fields.value(RolloutKeys.PROBE_PERIOD),
                fields.value(RolloutKeys.MIN_READY));
        long timeoutNanos = fields.value(RolloutKeys.TIMEOUT);
        if (readiness.periodNanos() < Duration.ofSeconds(1).toNanos()) {
            report(
                    fields.position(RolloutKeys.PROBE_PERIOD),
                    "'probe_period' must be at least 1s, as in Kubernetes",
                    "write it like 5s");
        }
        if (timeoutNanos <= readiness.delayNanos()) {
            report(
                    fields.position(RolloutKeys.TIMEOUT),
                    "no node can become ready: the 'timeout' ends before the first probe",
                    "make it longer than 'probe_delay', which is "
                            + DurationText.print(readiness.delayNanos()));
        }
        return new ProcessVerb.Rollout(
                targets(fields, RolloutKeys.NODE),
                fields.optional(RolloutKeys.VERSION),
                fields.value(RolloutKeys.GRACE),
                readiness,
                fields.value(RolloutKeys.WAIT_FOR_REPLICATION),
                timeoutNanos);
    }

    private void report(SourcePosition position, String message, String fix) {
        known.context().report(position, Problem.Kind.MEANING, message, fix);
    }

    private void addVersions() {
        add(RolloutKeys.ROLLOUT, this::rollout);
        add(
                VerbKeys.UPGRADE_BINARY,
                fields -> new ProcessVerb.UpgradeBinary(
                        nodes(fields),
                        fields.value(VerbKeys.VERSION),
                        fields.optional(VerbKeys.EXPECT_ERROR)));
        add(
                VerbKeys.ROLLBACK,
                fields -> new ProcessVerb.Rollback(
                        nodes(fields),
                        fields.value(VerbKeys.VERSION),
                        fields.optional(VerbKeys.EXPECT_ERROR)));
        add(
                VerbKeys.FINALIZE,
                fields -> new AdminVerb.Finalize(
                        virtualCluster(fields, VerbKeys.FINALIZED),
                        fields.value(VerbKeys.FINAL_VERSION),
                        fields.optional(VerbKeys.EXPECT_ERROR)));
    }

    private void addProcessFaults() {
        add(VerbKeys.KILL, fields -> new ProcessVerb.Kill(nodes(fields)));
        add(VerbKeys.WIPE, fields -> new ProcessVerb.Wipe(nodes(fields)));
        add(VerbKeys.POWER_OFF, fields -> new ProcessVerb.PowerOff(nodes(fields)));
        add(VerbKeys.PAUSE, fields -> new MachineFault.Pause(nodes(fields)));
        add(VerbKeys.RESUME, fields -> new Remedy.Resume(nodes(fields)));
        add(VerbKeys.CRASH_SQL_SERVER, fields -> {
            List<Target> nodes = nodes(fields);
            String virtualCluster = virtualCluster(fields, VerbKeys.VIRTUAL_CLUSTER);
            noteIfIdle(fields, virtualCluster);
            return new ProcessVerb.CrashSqlServer(
                    known.ofCluster(nodes, virtualCluster), virtualCluster);
        });
        add(VerbKeys.ABANDON_TRANSACTION, fields -> {
            List<Target> nodes = nodes(fields);
            String virtualCluster = virtualCluster(fields, VerbKeys.VIRTUAL_CLUSTER);
            return new ProcessVerb.AbandonTransaction(
                    known.ofCluster(nodes, virtualCluster),
                    virtualCluster,
                    fields.value(VerbKeys.STATEMENT));
        });
    }

    private void addNetworkFaults() {
        add(VerbKeys.PARTITION, this::partition);
        add(
                VerbKeys.ONE_WAY,
                fields -> new NetworkFault.OneWay(
                        ends(fields, VerbKeys.FROM), ends(fields, VerbKeys.TO)));
        add(VerbKeys.ISOLATE, fields -> new NetworkFault.Isolate(nodes(fields)));
        add(
                VerbKeys.PARTITION_RING,
                fields -> new NetworkFault.PartitionRing(targets(fields, VerbKeys.RING)));
        add(
                VerbKeys.SLOW_NETWORK,
                fields -> new NetworkFault.SlowNetwork(
                        ends(fields, VerbKeys.FROM),
                        otherSide(fields),
                        fields.value(VerbKeys.EXTRA),
                        fields.value(VerbKeys.LOSS),
                        burst(fields),
                        fields.optional(VerbKeys.LINK_BANDWIDTH).orElse(0L),
                        noise(fields)));
        add(
                VerbKeys.HOLD_PACKETS,
                fields -> new NetworkFault.HoldPackets(
                        ends(fields, VerbKeys.FROM), otherSide(fields)));
        add(
                VerbKeys.DROP_CONNECTIONS,
                fields -> new NetworkFault.DropConnections(
                        ends(fields, VerbKeys.FROM), otherSide(fields)));
        add(VerbKeys.HEAL, fields -> {
            Optional<String> step =
                    fields.optional(VerbKeys.STEP).filter(name -> !name.equals("all"));
            step.ifPresent(name -> known.checkId(name, "heal", fields.position(VerbKeys.STEP)));
            return new Remedy.Heal(step);
        });
    }

    /** Reports tell what is lost, which is no more than all cores but one. */
    private Verb loseCores(Fields fields) {
        MachineFault.LoseCores written =
                new MachineFault.LoseCores(nodes(fields), fields.value(MachineFaultKeys.CORES));
        int most = known.clusters().mayBeTouchedBy(written).stream()
                .flatMap(cluster -> known.clusters().spec(cluster).stream())
                .mapToInt(cluster -> Math.max(1, cluster.cores() - 1))
                .max()
                .orElse(written.cores());
        return new MachineFault.LoseCores(written.nodes(), Math.min(written.cores(), most));
    }

    private Verb partition(Fields fields) {
        int failuresBefore = known.context().failures();
        List<List<Target>> sides = fields.value(VerbKeys.BETWEEN).stream()
                .map(side -> side.stream().map(known::endOfLinks).toList())
                .toList();
        Optional<String> beside =
                fields.value(VerbKeys.CLIENTS).map(known::target).map(Target::toString);
        OptionalInt clientsSide = IntStream.range(0, sides.size())
                .filter(side -> sides.get(side).stream()
                        .anyMatch(target -> beside.equals(Optional.of(target.toString()))))
                .findFirst();
        boolean isKnown = known.context().failures() == failuresBefore;
        if (isKnown && beside.isPresent() && clientsSide.isEmpty()) {
            known.context()
                    .report(
                            fields.position(VerbKeys.CLIENTS),
                            Problem.Kind.MEANING,
                            "no side names '" + beside.get() + "'",
                            "write it as 'between' does: with " + sides.get(0).get(0));
        }
        sides.stream()
                .flatMap(List::stream)
                .filter(target -> target instanceof Target.Clients && beside.isPresent())
                .forEach(clients -> known.context()
                        .report(
                                clients.position(),
                                Problem.Kind.MEANING,
                                "'clients: with " + beside.get()
                                        + "' has put all clients on a side already",
                                "leave one of the two out"));
        return new NetworkFault.Partition(sides, clientsSide);
    }

    private long burst(Fields fields) {
        long burstNanos = fields.value(VerbKeys.BURST);
        if (burstNanos > 0 && fields.value(VerbKeys.LOSS) == 0) {
            known.context()
                    .report(
                            fields.position(VerbKeys.BURST),
                            Problem.Kind.MEANING,
                            "nothing is lost, in bursts or otherwise",
                            "loss: 10%");
        }
        return burstNanos;
    }

    private LinkNoise noise(Fields fields) {
        needs(fields, VerbKeys.REORDER_BY, VerbKeys.REORDER, "no packet is reordered");
        needs(fields, VerbKeys.UNDETECTED, VerbKeys.CORRUPT, "no packet is damaged");
        return new LinkNoise(
                fields.value(VerbKeys.REORDER),
                fields.value(VerbKeys.REORDER_BY),
                fields.value(VerbKeys.DUPLICATE),
                fields.value(VerbKeys.CORRUPT),
                fields.value(VerbKeys.UNDETECTED));
    }

    /** A share of 0% may be written: it is what a comparison begins with. */
    private void needs(Fields fields, SchemaKey<?> detail, SchemaKey<?> share, String otherwise) {
        if (fields.has(detail) && !fields.has(share)) {
            known.context()
                    .report(
                            fields.position(detail),
                            Problem.Kind.MEANING,
                            otherwise,
                            share.name() + ": 5%");
        }
    }

    private void addMachineFaults() {
        add(VerbKeys.STALL_ACTOR, fields -> {
            List<Target> nodes = nodes(fields);
            ActorName actor = actor(fields);
            return new MachineFault.StallActor(
                    actor instanceof ActorName.Replica replica
                            ? known.ofCluster(nodes, replica.range().toString())
                            : nodes,
                    actor);
        });
        add(
                MachineFaultKeys.SLOW_DISK,
                fields -> new MachineFault.SlowDisk(
                        nodes(fields), fields.value(MachineFaultKeys.SYNC)));
        add(MachineFaultKeys.DISK_STALL, fields -> new MachineFault.DiskStall(nodes(fields)));
        add(MachineFaultKeys.DISK_FULL, fields -> new MachineFault.DiskFull(nodes(fields)));
        add(MachineFaultKeys.SYNC_ERROR, fields -> new MachineFault.SyncError(nodes(fields)));
        add(MachineFaultKeys.LOST_SYNC, fields -> new MachineFault.LostSync(nodes(fields)));
        add(MachineFaultKeys.TORN_TAIL, fields -> new MachineFault.TornTail(nodes(fields)));
        add(
                MachineFaultKeys.DAMAGE_DISK,
                fields -> new MachineFault.DamageDisk(
                        nodes(fields),
                        fields.value(MachineFaultKeys.STORE),
                        fields.value(MachineFaultKeys.DAMAGE)));
        add(
                MachineFaultKeys.SLOW_CPU,
                fields -> new MachineFault.SlowCpu(
                        nodes(fields), fields.value(MachineFaultKeys.FACTOR)));
        add(MachineFaultKeys.LOSE_CORES, this::loseCores);
        add(
                MachineFaultKeys.HEAP_PRESSURE,
                fields -> new MachineFault.HeapPressure(
                        nodes(fields),
                        fields.value(MachineFaultKeys.STOP_OF_THE_WORLD),
                        fields.value(MachineFaultKeys.INTERVAL),
                        fields.value(MachineFaultKeys.SLOWER)));
        add(
                MachineFaultKeys.CLOCK_JUMP,
                fields -> new MachineFault.ClockJump(
                        nodes(fields), fields.value(MachineFaultKeys.BY)));
        add(
                MachineFaultKeys.CLOCK_SKEW,
                fields -> new MachineFault.ClockSkew(
                        nodes(fields), fields.value(MachineFaultKeys.DRIFT)));
    }

    private void addClientFaults() {
        add(VerbKeys.PAUSE_CLIENTS, fields -> new ClientFault.PauseClients(load(fields)));
        add(VerbKeys.CONNECTION_STORM, fields -> new ClientFault.ConnectionStorm(load(fields)));
        add(VerbKeys.HOSTILE_CLIENT, fields -> {
            List<Target> nodes = nodes(fields);
            String virtualCluster = virtualCluster(fields, VerbKeys.VIRTUAL_CLUSTER);
            String against = known.neighbour(
                    virtualCluster,
                    fields.value(VerbKeys.AGAINST),
                    fields.position(VerbKeys.AGAINST));
            return new ProcessVerb.HostileClient(
                    known.ofCluster(nodes, virtualCluster), virtualCluster, against);
        });
    }

    private String load(Fields fields) {
        String load = fields.value(VerbKeys.LOAD);
        known.checkLoad(load, fields.position(VerbKeys.LOAD));
        return load;
    }

    private List<Target> nodes(Fields fields) {
        return targets(fields, VerbKeys.NODE);
    }

    private List<Target> targets(Fields fields, SchemaKey<List<Target>> key) {
        return fields.value(key).stream().map(known::target).toList();
    }

    private List<Target> ends(Fields fields, SchemaKey<List<Target>> key) {
        return fields.value(key).stream().map(known::endOfLinks).toList();
    }

    /** The others of all nodes are, for each of them, the rest. */
    private List<Target> otherSide(Fields fields) {
        List<Target> to = ends(fields, VerbKeys.OTHER_SIDE);
        List<Target> from = fields.value(VerbKeys.FROM);
        if (!Target.GroupKind.ALL_NODES.isAllOf(from) || !Target.GroupKind.OTHERS.isAllOf(to)) {
            return to;
        }
        String cluster = ((Target.Group) to.get(0)).cluster();
        return cluster.isEmpty() || from.get(0).isIn(cluster) ? ends(fields, VerbKeys.FROM) : to;
    }

    private ActorName actor(Fields fields) {
        ActorName written = fields.value(VerbKeys.ACTOR);
        return written instanceof ActorName.Replica replica
                ? new ActorName.Replica(
                        known.range(replica.range(), fields.position(VerbKeys.ACTOR)))
                : written;
    }

    private RangeRef range(Fields fields) {
        return known.range(fields.value(VerbKeys.RANGE), fields.position(VerbKeys.RANGE));
    }

    private Target node(Fields fields, RangeRef range) {
        Target target = known.target(fields.value(VerbKeys.TO_NODE));
        return known.ofCluster(List.of(target), range.toString()).get(0);
    }

    private String virtualCluster(Fields fields, SchemaKey<String> key) {
        return known.virtualCluster(fields.value(key), fields.position(key));
    }

    /** Of a virtual cluster that is meant by default. */
    private void noteIfIdle(Fields fields, String virtualCluster) {
        boolean isIdle = !known.loads().isEmpty()
                && known.clusters().bound().stream().allMatch(ClusterSpec::virtualized)
                && known.loads().stream()
                        .noneMatch(load -> load.virtualCluster().equals(virtualCluster));
        if (isIdle && !fields.has(VerbKeys.VIRTUAL_CLUSTER)) {
            known.context()
                    .note(
                            fields.position(),
                            "this is about virtual cluster '" + virtualCluster
                                    + "', where no load runs; name it, or another, by 'virtual_cluster'");
        }
    }
}
