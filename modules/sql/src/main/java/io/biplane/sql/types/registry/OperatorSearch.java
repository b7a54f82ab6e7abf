package io.biplane.sql.types.registry;

import io.biplane.sql.types.Kind;
import io.biplane.sql.types.OperatorSignature;

import java.util.List;
import java.util.Optional;

/** Finds what a symbol means between two operands. Source: PostgreSQL 15 manual §10.2. */
final class OperatorSearch {
    private final List<OperatorSignature> candidates;

    /** @param candidates operators with one symbol */
    OperatorSearch(List<OperatorSignature> candidates) {
        this.candidates = candidates;
    }

    /** An operand without a type takes the other one's if that has the operator. */
    Optional<OperatorSignature> infix(Kind left, Kind right) {
        Kind assumedLeft = left == Kind.UNKNOWN ? right : left;
        Kind assumedRight = right == Kind.UNKNOWN ? left : right;
        return exact(assumedLeft, assumedRight)
                .or(() -> Types.common(left, right).flatMap(both -> exact(both, both)))
                .or(() -> only(left, right))
                .or(() -> right == Kind.UNKNOWN ? ofText(left) : Optional.empty());
    }

    /** Where nothing else decides, a literal is text, or else an array of it: a key or a path. */
    private Optional<OperatorSignature> ofText(Kind left) {
        return exact(left, Kind.STRING)
                .or(() -> exact(left, Types.arrayOf(Kind.STRING).orElseThrow()));
    }

    Optional<OperatorSignature> prefix(Kind operand) {
        return candidates.stream()
                .filter(found -> found.left().isEmpty() && found.right() == operand)
                .findFirst();
    }

    private Optional<OperatorSignature> exact(Kind left, Kind right) {
        return candidates.stream()
                .filter(found -> found.left().equals(Optional.of(left)) && found.right() == right)
                .findFirst();
    }

    /** Text that has no type yet is no array because an operator would take one. */
    private static boolean isTaken(Kind operand, Kind wanted) {
        return Types.isImplicit(operand, wanted)
                && !(operand == Kind.UNKNOWN && wanted.element().isPresent());
    }

    /** The one operator that takes the operands converted; none if there are several. */
    private Optional<OperatorSignature> only(Kind left, Kind right) {
        List<OperatorSignature> possible = candidates.stream()
                .filter(found -> found.left().isPresent()
                        && isTaken(left, found.left().get())
                        && isTaken(right, found.right()))
                .toList();
        List<OperatorSignature> closest = possible.stream()
                .filter(found -> found.left().equals(Optional.of(left)) || found.right() == right)
                .toList();
        List<OperatorSignature> best = closest.isEmpty() ? possible : closest;
        return best.size() == 1 ? Optional.of(best.get(0)) : Optional.empty();
    }
}
