package io.biplane.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;

import io.biplane.kernel.disk.SimulatedVolumes;
import io.biplane.kernel.host.Disk;
import io.biplane.kernel.host.Records;
import io.biplane.kernel.host.Transport;

import org.junit.jupiter.api.Test;

import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a process leaves behind is bytes, and a node is found by its address alone. That what hosts
 * say to each other is bytes, too, is held by {@link WireMessagesTest}. The lists are complete: a
 * name that is no longer right fails as one that is missing does.
 */
class BytesAndAddressesTest {
    /** What runs on a node, and could run on a real machine. */
    private static final List<String> NODE = List.of("kv", "kvserver", "sqlserver", "node");

    @Test
    void disks_take_and_give_bytes() {
        assertThat(Stream.of(Disk.class, Records.class)
                        .flatMap(type -> Arrays.stream(type.getMethods()))
                        .flatMap(BytesAndAddressesTest::types)
                        .distinct())
                .containsExactlyInAnyOrder(
                        "void",
                        "boolean",
                        "long",
                        "java.lang.String",
                        "byte[]",
                        "java.util.Optional<byte[]>",
                        Records.class.getTypeName(),
                        Disk.SyncListener.class.getTypeName(),
                        Runnable.class.getTypeName());
    }

    private static Stream<String> types(Method method) {
        return Stream.concat(
                        Stream.of(method.getGenericReturnType()),
                        Arrays.stream(method.getGenericParameterTypes()))
                .map(Type::getTypeName);
    }

    /** The simulated forms of journal, snapshots and rows keep objects where files have bytes. */
    @Test
    void objects_outlive_a_process_in_the_simulated_forms_of_stores_only() {
        assertThat(classes(type -> !type.getPackageName().equals("io.biplane.kernel.disk")
                        && type.getDirectDependenciesFromSelf().stream()
                                .anyMatch(to -> to.getTargetClass()
                                        .isEquivalentTo(SimulatedVolumes.class))))
                .containsExactly(
                        "ChronicleEngine",
                        "DiskFolder",
                        "DiskLogStore",
                        "DiskSnapshotVault",
                        "FakeDisk",
                        "HeapEngine",
                        "MachineFiles",
                        "MvccEngine");
    }

    /**
     * Whoever speaks to a node names it to the {@code AddressBook}, which these two make. Gossip
     * speaks to addresses before it knows whose they are, and so does who joins. A replication call
     * goes to a host of another cluster.
     */
    @Test
    void nodes_are_reached_through_the_address_book() {
        assertThat(classes(type -> NODE.contains(type.getPackageName().split("\\.")[2])
                        && Stream.concat(
                                        type.getMethodCallsFromSelf().stream(),
                                        type.getMethodReferencesFromSelf().stream())
                                .anyMatch(access -> isSend(access.getTarget()))))
                .containsExactly("ClockWatch", "Gossip", "JoinClient", "KvNode", "RpcCaller");
    }

    private static boolean isSend(CodeUnitAccessTarget target) {
        return target.getOwner().isEquivalentTo(Transport.class)
                && target.getName().equals("send");
    }

    private static TreeSet<String> classes(Predicate<JavaClass> rule) {
        TreeSet<String> found = new TreeSet<>();
        for (JavaClass type : MainClasses.written()) {
            if (rule.test(type)) {
                found.add(type.getName().replaceAll(".*\\.|\\$.*", ""));
            }
        }
        return found;
    }
}
