package shop;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Database;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What pgjdbc observes of a server that does not answer, on real or simulated sockets. */
public class SocketProbes {
    public static final List<String> SIMULATED = new ArrayList<>();

    private static String connect(String url) {
        try {
            DriverManager.getConnection(url).close();
            return "connected";
        } catch (SQLException failed) {
            return failed.getSQLState() + " " + failed.getCause() + ", interrupted: "
                    + Thread.currentThread().isInterrupted();
        }
    }

    /** The server's machine accepts connections, and its process is silent. */
    public static String interrupted(String url) throws InterruptedException {
        CompletableFuture<String> result = new CompletableFuture<>();
        Thread thread = Thread.ofVirtual().start(() -> result.complete(connect(url)));
        Thread.sleep(100);
        thread.interrupt();
        return result.join();
    }

    /** The server's machine drops each SYN. */
    public static String unanswered(String url) {
        long start = System.nanoTime();
        return connect(url + "&connectTimeout=1") + ", waited: "
                + (System.nanoTime() - start > 900_000_000);
    }

    @BiplaneTest(seeds = 1)
    void simulated(Database db, Chaos chaos) throws Exception {
        String url = db.node("n2").url();
        SIMULATED.clear();
        SIMULATED.add(connect(url));
        var pause = chaos.inject("pause: n2");
        SIMULATED.add(interrupted(url));
        pause.heal();
        var cut = chaos.isolate("n2");
        SIMULATED.add(unanswered(url));
        cut.heal();
        chaos.powerOff("n2");
        SIMULATED.add(unanswered(url));
    }
}
