package io.biplane.sql.codec;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.codec.CorruptDataException.Reason;
import io.biplane.base.invariant.ViolationListener;
import io.biplane.base.key.Key;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.types.Bytes;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Plans as bytes. Functions, aggregates and types are written by their signatures, tables by their
 * descriptors; what a reader compiles of them is its own affair.
 *
 * <p>Reading fails with {@link CorruptDataException}: for what this build does not know with
 * {@link Reason#UNKNOWN_TYPE} or {@link Reason#FUTURE_VERSION}, never with another exception.
 */
public final class PlanCodec {
    /** Any change but a new kind of node, function or type takes the next one. */
    private static final int FORMAT = 3;

    private PlanCodec() {}

    /** A tree of operators. */
    public static EncodedPlan encode(PlanNode root) {
        return encode(out -> out.node(root));
    }

    /** A logical plan. */
    public static EncodedPlan encode(Rel rel) {
        return encode(out -> out.rel(rel));
    }

    /** A whole statement. */
    public static EncodedPlan encode(PhysicalPlan plan) {
        return encode(out -> StatementCodec.write(plan, out));
    }

    private static EncodedPlan encode(Consumer<PlanWriter> content) {
        PlanWriter out = new PlanWriter();
        content.accept(out.number(FORMAT));
        return new EncodedPlan(out.since(), Bytes.wrap(out.toBytes()));
    }

    /**
     * The tree of operators that was encoded.
     *
     * @param tenantPrefix where the reader's virtual cluster has its tables
     */
    public static PlanNode node(EncodedPlan plan, Key tenantPrefix) {
        return decode(plan, tenantPrefix, PlanReader::node);
    }

    /** The logical plan that was encoded. */
    public static Rel rel(EncodedPlan plan) {
        return decode(plan, Key.MIN, PlanReader::rel);
    }

    /** The statement that was encoded, for the keyspace below {@code tenantPrefix}. */
    public static PhysicalPlan statement(EncodedPlan plan, Key tenantPrefix) {
        return decode(plan, tenantPrefix, StatementCodec::read);
    }

    private static <T> T decode(
            EncodedPlan plan, Key tenantPrefix, Function<PlanReader, T> content) {
        ByteReader in = new ByteReader(plan.bytes().array());
        in.version(FORMAT);
        T value = guarded(() -> content.apply(new PlanReader(in, tenantPrefix)));
        if (!in.atEnd()) {
            throw new CorruptDataException(
                    Reason.MALFORMED, in.remaining() + " bytes follow the plan");
        }
        return value;
    }

    /** What a constructor refuses here is no bug of this process: it came from outside. */
    private static <T> T guarded(Supplier<T> read) {
        List<T> result = new ArrayList<>(1);
        ViolationListener.within(violation -> {}, () -> {
            try {
                result.add(read.get());
            } catch (CorruptDataException corrupt) {
                throw corrupt;
            } catch (RuntimeException refused) {
                throw new CorruptDataException("no plan: " + refused.getMessage(), refused);
            }
        });
        return result.get(0);
    }
}
