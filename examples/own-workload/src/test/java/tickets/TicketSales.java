package tickets;

import io.biplane.base.random.SimRandom;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Step;
import io.biplane.testbed.workload.Workload;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

/** Customers who all want the best ticket that is left; no sale needs an earlier one. */
class TicketSales implements Workload.Independent {
    private static final int TICKETS = 300;

    @Override
    public List<String> schema() {
        return List.of("CREATE TABLE tickets (id INT8 PRIMARY KEY, buyer STRING)");
    }

    @Override
    public List<ClientOperation> initialRows() {
        return LongStream.rangeClosed(1, TICKETS)
                .mapToObj(id -> ClientOperation.write(
                        "print", "INSERT INTO tickets (id) VALUES ($1)", List.of(id), id))
                .toList();
    }

    /** Looks which ticket is free, and buys that one. */
    @Override
    public ClientOperation next(int client, long number, SimRandom random) {
        String buyer = client + "-" + number;
        Step.Statement look = new Step.Statement(
                "SELECT min(id) FROM tickets WHERE buyer IS NULL",
                List.of(),
                rows -> rows.get(0).get(0) == null
                        ? new Step.Result("sold out")
                        : buy((Long) rows.get(0).get(0), buyer));
        return sale(buyer, look);
    }

    private static Step buy(long ticket, String buyer) {
        return new Step.Statement(
                "UPDATE tickets SET buyer = $2 WHERE id = $1",
                List.of(ticket, buyer),
                rows -> new Step.Result(List.of(ticket, buyer)));
    }

    /** What was free is free until it is bought. */
    ClientOperation sale(String buyer, Step.Statement look) {
        return ClientOperation.transaction("buy", buyer, look);
    }

    @Override
    public Duration pause(int client, long number, SimRandom random) {
        return Duration.ofMillis(random.nextInt(200));
    }

    @Override
    public List<ClientOperation> finalReads() {
        return List.of(ClientOperation.read(
                "sold",
                "SELECT id, buyer FROM tickets WHERE buyer IS NOT NULL",
                List.of(),
                "",
                rows -> List.copyOf(rows)));
    }
}
