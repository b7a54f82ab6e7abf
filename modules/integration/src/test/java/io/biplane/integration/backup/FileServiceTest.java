package io.biplane.integration.backup;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.random.Latency;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.context.CoordinatorClient;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.files.FileReply;
import io.biplane.sqlserver.files.FileRequest;
import io.biplane.sqlserver.files.FileRequest.Operation;
import io.biplane.testbed.cluster.SimNode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** File requests as a SQL server of node 1 sends them. Place 0 is the object store. */
class FileServiceTest {
    private static final Bytes ONE = Bytes.wrap(new byte[] {1});
    private static final Bytes TWO = Bytes.wrap(new byte[] {2, 2});

    private final TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4));

    @AfterEach
    void close() {
        test.close();
    }

    private List<FileReply> start(int place, FileRequest request) {
        List<FileReply> replies = new ArrayList<>();
        CoordinatorPort.AccessFile access = new CoordinatorPort.AccessFile(
                place == 0 ? Optional.empty() : Optional.of(new NodeId(place)), request);
        test.cluster
                .node("n1")
                .intrude(
                        Behaviors.<CoordinatorClient.Answer>setup(context -> {
                            context.classicActorContext()
                                    .actorSelection("/user/questions")
                                    .tell(
                                            new CoordinatorClient.Question(
                                                    1, TenantId.SYSTEM, access, context.getSelf()),
                                            akka.actor.ActorRef.noSender());
                            return Behaviors.receiveMessage(answer -> {
                                replies.add(answer.file().orElseThrow());
                                return Behaviors.same();
                            });
                        }),
                        "asker");
        test.runFor(0.000_1);
        return replies;
    }

    private FileReply await(List<FileReply> replies) {
        test.runUntil(() -> !replies.isEmpty(), 60);
        return replies.get(0);
    }

    private FileReply ask(int place, Operation operation, String path) {
        return await(start(place, FileRequest.of(operation, path)));
    }

    private FileReply write(int place, Operation operation, String path, Bytes content) {
        return await(start(place, new FileRequest(operation, path, content)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void when_filesAreWritten_then_theyAreReadListedAndDeletedInThatPlaceOnly(int place) {
        assertThat(write(place, Operation.WRITE_IF_ABSENT, "a/x", ONE))
                .isEqualTo(FileReply.Status.DONE);
        assertThat(write(place, Operation.WRITE_IF_ABSENT, "a/x", TWO))
                .isEqualTo(FileReply.Status.EXISTS);
        write(place, Operation.WRITE, "a/b/y", ONE);
        write(place, Operation.WRITE, "a/b/y", TWO);
        write(place, Operation.WRITE, "ab", TWO);

        assertThat(ask(place, Operation.READ, "a/x")).isEqualTo(new FileReply.Content(ONE));
        assertThat(ask(place, Operation.READ, "a/b/y")).isEqualTo(new FileReply.Content(TWO));
        assertThat(ask(place, Operation.LIST, "a/"))
                .isEqualTo(new FileReply.Paths(List.of("a/b/y", "a/x")));
        assertThat(ask(3, Operation.READ, "a/x")).isEqualTo(FileReply.Status.MISSING);
        ask(place, Operation.DELETE, "a/x");
        assertThat(ask(place, Operation.READ, "a/x")).isEqualTo(FileReply.Status.MISSING);
    }

    @Test
    void when_aNodeLosesPower_then_itsFilesAreUnavailableUntilItIsBack() {
        write(2, Operation.WRITE, "x", ONE);
        SimNode holder = test.cluster.node("n2");
        holder.powerOff();

        assertThat(ask(2, Operation.READ, "x"))
                .isInstanceOfSatisfying(FileReply.Failed.class, failed -> {
                    assertThat(failed.isTransient()).isTrue();
                    assertThat(failed.reason()).startsWith("node 2 ");
                });
        holder.boot();
        test.runUntil(holder::isReady, 60);
        test.runFor(5);
        assertThat(ask(2, Operation.READ, "x")).isEqualTo(new FileReply.Content(ONE));
    }

    @Test
    void when_theNodeDoesNotExist_then_theFailureIsPermanent() {
        assertThat(ask(9, Operation.READ, "x"))
                .isEqualTo(new FileReply.Failed("the cluster has no node 9", false));
    }

    @Test
    void when_theObjectStoreFails_then_nothingIsWrittenUntilItRecovers() {
        Runnable heal = test.cluster.objectStore().fail();

        assertThat(write(0, Operation.WRITE, "x", ONE))
                .isEqualTo(new FileReply.Failed("503 Service Unavailable", true));
        heal.run();
        assertThat(ask(0, Operation.READ, "x")).isEqualTo(FileReply.Status.MISSING);
    }

    @Test
    void when_twoWritesOverlap_then_theyShareTheObjectStoresBandwidth() {
        test.cluster.objectStore().latency(Latency.fixed(100_000_000L));
        test.cluster.objectStore().bandwidth(1_000);
        Bytes oneSecond = Bytes.wrap(new byte[1_000]);
        long startNanos = test.sim.nowNanos();

        start(0, new FileRequest(Operation.WRITE, "x", oneSecond));
        write(0, Operation.WRITE, "y", oneSecond);

        assertThat((test.sim.nowNanos() - startNanos) / 1e9).isBetween(2.1, 2.11);
    }
}
