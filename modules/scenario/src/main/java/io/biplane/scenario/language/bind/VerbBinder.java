package io.biplane.scenario.language.bind;

import io.biplane.scenario.language.grammar.StreamKeys;
import io.biplane.scenario.language.grammar.VerbShape;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.SettingSpec;
import io.biplane.scenario.model.StreamSpec;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.ActorName;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.ApplicationFault;
import io.biplane.scenario.timeline.ClientFault;
import io.biplane.scenario.timeline.CommitFault;
import io.biplane.scenario.timeline.Form;
import io.biplane.scenario.timeline.InstanceFault;
import io.biplane.scenario.timeline.Key;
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

import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Binds a verb's fields to its record, and checks the names in it: each key by its form, and then
 * what the keys of some verbs demand of each other.
 */
record VerbBinder(Known known, VerbShape shape, Fields fields) {
    /** The verbs whose nodes may be the Kafka machine. It may also stand at one end of links. */
    private static final List<Class<?>> OF_KAFKA = List.of(
            ProcessVerb.Kill.class,
            ProcessVerb.PowerOff.class,
            MachineFault.Pause.class,
            Remedy.Resume.class,
            MachineFault.SlowCpu.class,
            NetworkFault.Isolate.class);

    /** The verb's record. */
    Verb bind() {
        int failuresBefore = known.context().failures();
        Verb verb = make(shape.type());
        check(verb, known.context().failures() == failuresBefore);
        return narrowed(verb);
    }

    private <T> T make(Class<T> type) {
        Object[] values = VerbShape.partsOf(type).stream()
                .map(part -> VerbShape.keyOf(part)
                        .map(this::value)
                        .orElseGet(() -> make(part.getType())))
                .toArray();
        Class<?>[] types = VerbShape.partsOf(type).stream()
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        try {
            return type.getConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new IllegalStateException(
                    "the keys of " + type + " do not fit its components", e);
        }
    }

    private Object value(Key declared) {
        SchemaKey<?> key = shape.key(declared.name());
        Object written = key.presence() == SchemaKey.Presence.OPTIONAL
                ? fields.optional(key)
                : fields.value(key);
        return resolve(
                declared.form(),
                declared.form() == Form.OTHER_SIDE ? otherSide() : written,
                fields.position(key));
    }

    /** A value whose names lead somewhere. */
    private Object resolve(Form form, Object written, SourcePosition position) {
        if (written instanceof List<?> items) {
            return items.stream().map(item -> resolve(form, item, position)).toList();
        }
        if (written instanceof Optional<?> item) {
            return item.filter(value -> form != Form.STEP_ID || !value.equals("all"))
                    .map(value -> resolve(form, value, position));
        }
        if (written instanceof Target.Kafka && OF_KAFKA.contains(shape.type())) {
            return written;
        }
        return switch (form) {
            case NODE, NODES, CLIENTS_SIDE -> known.target((Target) written);
            case SPARE, SPARES -> known.spare((Target) written);
            case LINK_ENDS, OTHER_SIDE, SIDES -> known.endOfLinks((Target) written);
            case ACTOR ->
                written instanceof ActorName.Replica(RangeRef range)
                        ? new ActorName.Replica(known.range(range, position))
                        : written;
            case RANGE -> known.range((RangeRef) written, position);
            case TABLE -> known.wholeTable((RangeRef.OfTable) written, position);
            case VIRTUAL_CLUSTER -> known.virtualCluster((String) written, position);
            case LOAD, LOADS -> checked(written, name -> known.checkLoad(name, position));
            case STREAM -> checked(written, name -> known.checkStream(name, position));
            case STEP_ID -> checked(written, id -> known.checkId(id, shape.word(), position));
            case DNS_TTL -> ((Fields) written).value(StreamKeys.DNS_TTL);
            case NEIGHBOUR,
                    NAME,
                    TEXT,
                    BOOLEAN,
                    SETTING,
                    VERSION,
                    REFUSAL,
                    ROWS,
                    DURATION,
                    SIGNED_DURATION,
                    FAILOVER_TIME,
                    DELAY,
                    LATENCY,
                    SHARE,
                    FACTOR,
                    PPM,
                    BANDWIDTH,
                    CORES,
                    CHECKS,
                    STORE,
                    DAMAGE -> written;
        };
    }

    private static Object checked(Object name, Consumer<String> check) {
        check.accept((String) name);
        return name;
    }

    /** The others of all nodes are, for each of them, the rest. */
    private List<Target> otherSide() {
        List<Target> from = fields.value(shape.key("from"));
        List<Target> written = fields.value(shape.key("to"));
        List<Target> to = written.stream().map(known::endOfLinks).toList();
        if (!Target.GroupKind.ALL_NODES.isAllOf(from) || !Target.GroupKind.OTHERS.isAllOf(to)) {
            return written;
        }
        String cluster = to.get(0).cluster();
        return cluster.isEmpty() || from.get(0).isIn(cluster) ? from : written;
    }

    /** The same verb, kept to the cluster that another of its keys names. Most have no such key. */
    private Verb narrowed(Verb verb) {
        return switch (verb) {
            case ProcessVerb.MoveNode(var node, var to) ->
                new ProcessVerb.MoveNode(beside(node, to), to);
            case AdminVerb.TransferLease(var range, var to) ->
                new AdminVerb.TransferLease(range, beside(to, range));
            case AdminVerb.TransferLeadership(var range, var to) ->
                new AdminVerb.TransferLeadership(range, beside(to, range));
            case ProcessVerb.CrashSqlServer(var nodes, var own) ->
                new ProcessVerb.CrashSqlServer(known.ofCluster(nodes, own), own);
            case ProcessVerb.AbandonTransaction(var nodes, var own, var statement) ->
                new ProcessVerb.AbandonTransaction(known.ofCluster(nodes, own), own, statement);
            case ProcessVerb.HostileClient(var nodes, var own, var against) ->
                new ProcessVerb.HostileClient(
                        known.ofCluster(nodes, own),
                        own,
                        known.neighbour(own, against, position("against")));
            case MachineFault.StallActor(var nodes, ActorName.Replica replica) ->
                new MachineFault.StallActor(
                        known.ofCluster(nodes, replica.range().toString()), replica);
            case MachineFault.LoseCores written -> loseCores(written);
            case ProcessVerb.Drain _,
                    ProcessVerb.Restart _,
                    ProcessVerb.AddNode _,
                    ProcessVerb.Stop _,
                    ProcessVerb.UpgradeBinary _,
                    ProcessVerb.Rollback _,
                    ProcessVerb.Rollout _,
                    ProcessVerb.Kill _,
                    ProcessVerb.PowerOff _,
                    ProcessVerb.Wipe _,
                    AdminVerb.Finalize _,
                    AdminVerb.SetSetting _,
                    AdminVerb.Sql _,
                    AdminVerb.Decommission _,
                    AdminVerb.Split _,
                    AdminVerb.Backup _,
                    AdminVerb.Restore _,
                    MachineFault.Pause _,
                    MachineFault.StallActor _,
                    MachineFault.SlowCpu _,
                    MachineFault.HeapPressure _,
                    MachineFault.OfDisk _,
                    MachineFault.OfClock _,
                    StreamVerb _,
                    NetworkFault _,
                    ClientFault _,
                    CommitFault _,
                    ApplicationFault _,
                    InstanceFault _,
                    ObjectStoreOutage _,
                    Remedy _,
                    MarkVerb _ -> verb;
        };
    }

    private Target beside(Target node, Object inCluster) {
        return known.ofCluster(List.of(node), inCluster.toString()).get(0);
    }

    /** Reports tell what is lost, which is no more than all cores but one. */
    private Verb loseCores(MachineFault.LoseCores written) {
        int most = known.clusters().mayBeTouchedBy(written).stream()
                .flatMap(cluster -> known.clusters().spec(cluster).stream())
                .mapToInt(cluster -> Math.max(1, cluster.cores() - 1))
                .max()
                .orElse(written.cores());
        return new MachineFault.LoseCores(written.nodes(), Math.min(written.cores(), most));
    }

    /** Reports keys that contradict each other. Those of most verbs cannot. */
    private void check(Verb verb, boolean areNamesKnown) {
        switch (verb) {
            case ProcessVerb process
            when process.namesKafka() && process.nodes().size() > 1 && areNamesKnown ->
                known.context()
                        .mistake(
                                fields.position(),
                                "one step cannot end both 'kafka' and nodes",
                                "write two steps at the same time");
            case AdminVerb.Restore _
            when has("clients") && !has("load") ->
                report(
                        "clients",
                        "this restore moves no clients",
                        "name the loads that move, as in load: kv");
            case AdminVerb.Sql sql
            when sql.rows().isPresent() && sql.refusal().isPresent() ->
                report(
                        "rows",
                        "a statement that is refused gives no rows",
                        "leave out 'rows' or 'expect_error'");
            case AdminVerb.SetSetting set when set.refusal().isEmpty() -> checkSetting(set);
            case CommitFault fault
            when fault.aim().table().filter(String::isBlank).isPresent() ->
                report(
                        "table",
                        "'table' is empty",
                        "name one, as in table: orders, or leave it out");
            case StreamVerb.Failover failover when failover.isPlanned() -> checkPlanned(failover);
            case StreamVerb.Failback failback when !has("expect_error") -> checkFailback(failback);
            case ProcessVerb.Rollout rollout -> checkRollout(rollout);
            case ProcessVerb.CrashSqlServer crash -> noteIfIdle(crash.virtualCluster());
            case NetworkFault.Partition partition ->
                partition
                        .clients()
                        .ifPresent(beside -> checkClients(partition, beside, areNamesKnown));
            case NetworkFault.SlowNetwork slow -> {
                if (slow.burstNanos() > 0 && slow.lossFraction() == 0) {
                    report("burst", "nothing is lost, in bursts or otherwise", "loss: 10%");
                }
                needs("reorder_by", "reorder", "no packet is reordered");
                needs("undetected", "corrupt", "no packet is damaged");
            }
            case ProcessVerb.Drain _,
                    ProcessVerb.Restart _,
                    ProcessVerb.AddNode _,
                    ProcessVerb.MoveNode _,
                    ProcessVerb.Stop _,
                    ProcessVerb.UpgradeBinary _,
                    ProcessVerb.Rollback _,
                    ProcessVerb.Kill _,
                    ProcessVerb.PowerOff _,
                    ProcessVerb.Wipe _,
                    ProcessVerb.AbandonTransaction _,
                    ProcessVerb.HostileClient _,
                    AdminVerb.Finalize _,
                    AdminVerb.SetSetting _,
                    AdminVerb.Sql _,
                    AdminVerb.Decommission _,
                    AdminVerb.TransferLease _,
                    AdminVerb.TransferLeadership _,
                    AdminVerb.Split _,
                    AdminVerb.Backup _,
                    AdminVerb.Restore _,
                    StreamVerb.Failover _,
                    StreamVerb.Failback _,
                    StreamVerb.Pause _,
                    StreamVerb.Resume _,
                    NetworkFault.OneWay _,
                    NetworkFault.Isolate _,
                    NetworkFault.PartitionRing _,
                    NetworkFault.HoldPackets _,
                    NetworkFault.DropConnections _,
                    MachineFault _,
                    ClientFault _,
                    CommitFault _,
                    ApplicationFault _,
                    InstanceFault _,
                    ObjectStoreOutage _,
                    Remedy _,
                    MarkVerb _ -> {}
        }
    }

    private void checkSetting(AdminVerb.SetSetting verb) {
        SettingSpec setting = new SettingSpec(verb.setting(), verb.value(), position("setting"));
        String written = verb.virtualCluster();
        String system = written.substring(0, written.indexOf('.') + 1) + Known.SYSTEM;
        String meant = known.clusters().isUnvirtualized(written) ? system : written;
        new SettingCheck(known.context())
                .check(setting, meant, "'virtual_cluster: " + system + "'");
    }

    private void checkPlanned(StreamVerb.Failover verb) {
        if (verb.dnsTtlNanos().isPresent()) {
            report(
                    "clients",
                    "a planned failover holds the clients and moves them itself",
                    "leave out 'clients' or 'planned'");
        }
        if (verb.toNanos().isPresent()) {
            report(
                    "to",
                    "a planned failover goes to the time of the clients' last write",
                    "leave out 'to' or 'planned'");
        }
    }

    private void checkFailback(StreamVerb.Failback verb) {
        known.streams().specs().stream()
                .filter(stream -> stream.name().equals(verb.stream()))
                .findFirst()
                .map(StreamSpec::from)
                .filter(from -> Known.isSystem(from) || known.clusters().isUnvirtualized(from))
                .ifPresent(from -> report(
                        "stream",
                        "there is no failback to '" + from
                                + "', because a stream cannot lead to a system virtual cluster",
                        "replicate an application's virtual cluster of a virtualized cluster"));
    }

    private void checkRollout(ProcessVerb.Rollout verb) {
        long delayNanos = verb.readiness().delayNanos();
        if (verb.readiness().periodNanos() < Duration.ofSeconds(1).toNanos()) {
            report(
                    "probe_period",
                    "'probe_period' must be at least 1s, as in Kubernetes",
                    "write it like 5s");
        }
        if (verb.timeoutNanos() <= delayNanos) {
            report(
                    "timeout",
                    "no node can become ready: the 'timeout' ends before the first probe",
                    "make it longer than 'probe_delay', which is "
                            + DurationText.print(delayNanos));
        }
    }

    private void checkClients(NetworkFault.Partition verb, Target beside, boolean areNamesKnown) {
        if (areNamesKnown && verb.clientsSide().isEmpty()) {
            report(
                    "clients",
                    "no side names '" + beside + "'",
                    "write it as 'between' does: with " + verb.sides().get(0).get(0));
        }
        verb.targets()
                .filter(Target.Clients.class::isInstance)
                .forEach(clients -> known.context()
                        .mistake(
                                clients.position(),
                                "'clients: with " + beside
                                        + "' has put all clients on a side already",
                                "leave one of the two out"));
    }

    /** A share of 0% may be written: it is what a comparison begins with. */
    private void needs(String detail, String share, String otherwise) {
        if (has(detail) && !has(share)) {
            report(detail, otherwise, share + ": 5%");
        }
    }

    /** Of a virtual cluster that is meant by default. */
    private void noteIfIdle(String virtualCluster) {
        boolean isIdle = !known.loads().isEmpty()
                && known.clusters().bound().stream().allMatch(ClusterSpec::virtualized)
                && known.loads().stream()
                        .noneMatch(load -> load.virtualCluster().equals(virtualCluster));
        if (isIdle && !has("virtual_cluster")) {
            known.context()
                    .note(
                            fields.position(),
                            "this is about virtual cluster '" + virtualCluster
                                    + "', where no load runs; name it, or another, by 'virtual_cluster'");
        }
    }

    private boolean has(String key) {
        return fields.has(shape.key(key));
    }

    private SourcePosition position(String key) {
        return fields.position(shape.key(key));
    }

    private void report(String key, String message, String fix) {
        known.context().mistake(position(key), message, fix);
    }
}
