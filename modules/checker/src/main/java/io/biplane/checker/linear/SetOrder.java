package io.biplane.checker.linear;

import io.biplane.checker.history.Operation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Signs that a set is wrong: an element stands twice in a read; one is seen that nobody can have
 * added by then; one is not seen though it was surely there and nobody ever removes it; and if
 * nothing is ever removed, of two reads neither has all that the other has, or the later one has
 * less.
 */
final class SetOrder {
    /** What is known of one element; mutable while it is collected. */
    private static final class Element {
        private final Object name;
        private final int number;
        private long askedFor = Operation.Span.NEVER;
        private Optional<Operation> surely = Optional.empty();
        private boolean isRemoved;

        Element(Object name, int number) {
            this.name = name;
            this.number = number;
        }
    }

    /**
     * A read and the numbers of the elements it gave, in its order. Reads of a set that grows show
     * millions together, so each has an array, and a set of them only while it is looked at.
     */
    private record Read(Operation operation, int[] elements) {
        int size() {
            return elements.length;
        }
    }

    private final Map<Object, Element> elements = new LinkedHashMap<>();
    private final List<Element> byNumber = new ArrayList<>();
    private final List<Read> reads = new ArrayList<>();
    private boolean onlyGrows = true;

    private SetOrder(List<Operation> operations) {
        for (Operation operation : operations) {
            Object name = operation.input();
            switch (operation.f()) {
                case "add" -> added(operation, element(name));
                case "remove" -> {
                    element(name).isRemoved = true;
                    onlyGrows = false;
                }
                case "read", Operation.FINAL_READ -> {
                    if (operation.isOk() && operation.output() instanceof Collection<?> seen) {
                        reads.add(new Read(operation, numbers(seen)));
                    }
                }
                default -> {}
            }
        }
    }

    private static void added(Operation operation, Element element) {
        element.askedFor = Math.min(element.askedFor, operation.span().invokeIndex());
        long before = element.surely
                .map(earlier -> earlier.span().returnIndex())
                .orElse(Operation.Span.NEVER);
        if (operation.isOk() && operation.span().returnIndex() < before) {
            element.surely = Optional.of(operation);
        }
    }

    private Element element(Object name) {
        Element element = elements.get(name);
        if (element == null) {
            element = new Element(name, byNumber.size());
            elements.put(name, element);
            byNumber.add(element);
        }
        return element;
    }

    private int[] numbers(Collection<?> names) {
        return names.stream().mapToInt(name -> element(name).number).toArray();
    }

    static Optional<QuickRefutations.Sign> conflict(List<Operation> operations) {
        SetOrder order = new SetOrder(operations);
        return order.twice().or(() -> order.single(operations)).or(order::pair);
    }

    /** The elements of one read at a time; changing over costs no more than the read shows. */
    private final class Shown {
        /** By element, the last read that had it. */
        private final Read[] by = new Read[byNumber.size()];

        /** Makes a read the one; says whether it has each element once. */
        boolean show(Read read) {
            boolean isOnce = true;
            for (int element : read.elements) {
                isOnce &= by[element] != read;
                by[element] = read;
            }
            return isOnce;
        }

        boolean has(Read read, int element) {
            return by[element] == read;
        }
    }

    /** A read that shows an element more than once. */
    private Optional<QuickRefutations.Sign> twice() {
        Shown shown = new Shown();
        return reads.stream()
                .filter(read -> !shown.show(read))
                .findFirst()
                .map(read -> new QuickRefutations.Sign(
                        List.of(read.operation), "a set has each element once, not twice"));
    }

    /** One element by itself. */
    private Optional<QuickRefutations.Sign> single(List<Operation> operations) {
        List<Element> staying = byNumber.stream()
                .filter(element -> !element.isRemoved && element.surely.isPresent())
                .sorted(Comparator.comparingLong(
                        element -> element.surely.orElseThrow().span().returnIndex()))
                .toList();
        Shown shown = new Shown();
        for (Read read : reads) {
            for (int number : read.elements) {
                if (isUnexplained(byNumber.get(number), read.operation)) {
                    return Optional.of(unexplained(byNumber.get(number), read.operation));
                }
            }
            shown.show(read);
            // No more of them are looked at than the read shows.
            Optional<Element> lost = staying.stream()
                    .takeWhile(element -> isSurelyThere(element, read.operation))
                    .filter(element -> !shown.has(read, element.number))
                    .findFirst();
            if (lost.isPresent()) {
                return Optional.of(lost(lost.get(), read.operation));
            }
        }
        for (Operation operation : operations) {
            if (operation.isOk() && operation.f().equals("contains")) {
                Element element = element(operation.input());
                boolean isSeen = operation.output().equals(true);
                if (isSeen && isUnexplained(element, operation)) {
                    return Optional.of(unexplained(element, operation));
                }
                if (!isSeen && isSurelyThere(element, operation)) {
                    return Optional.of(lost(element, operation));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isUnexplained(Element element, Operation seer) {
        return element.askedFor > seer.span().returnIndex();
    }

    private static boolean isSurelyThere(Element element, Operation seer) {
        return !element.isRemoved
                && element.surely.filter(add -> add.isBefore(seer)).isPresent();
    }

    private static QuickRefutations.Sign unexplained(Element element, Operation seer) {
        return new QuickRefutations.Sign(
                List.of(seer), "nobody had asked to add " + element.name + " by then");
    }

    private static QuickRefutations.Sign lost(Element element, Operation seer) {
        return new QuickRefutations.Sign(
                List.of(seer, element.surely.orElseThrow()),
                element.name + " had been added before, and nobody asked to remove it");
    }

    /** Two reads of a set that only grows. */
    private Optional<QuickRefutations.Sign> pair() {
        if (!onlyGrows) {
            return Optional.empty();
        }
        List<Read> bySize = new ArrayList<>(reads);
        bySize.sort(Comparator.comparingInt(read -> -read.size()));
        Optional<Read> firstToReturn = Optional.empty();
        Shown shown = new Shown();
        for (int i = 1; i < bySize.size(); i++) {
            Read larger = bySize.get(i - 1);
            Read read = bySize.get(i);
            shown.show(larger);
            if (!Arrays.stream(read.elements).allMatch(element -> shown.has(larger, element))) {
                return Optional.of(pair(larger, read, "neither read has all that the other has"));
            }
            if (larger.size() > read.size()) {
                firstToReturn = Optional.of(firstToReturn(firstToReturn, bySize, i));
            }
            Optional<Read> earlier =
                    firstToReturn.filter(found -> found.operation.isBefore(read.operation));
            if (earlier.isPresent()) {
                return Optional.of(pair(earlier.get(), read, "the later read has less"));
            }
        }
        return Optional.empty();
    }

    /** Of all reads before a place, which are those of the larger sizes. */
    private static Read firstToReturn(Optional<Read> known, List<Read> bySize, int place) {
        Read best = known.orElse(bySize.get(place - 1));
        int size = bySize.get(place - 1).size();
        for (int i = place - 1; i >= 0 && bySize.get(i).size() == size; i--) {
            Read read = bySize.get(i);
            boolean isEarlier =
                    read.operation.span().returnIndex() < best.operation.span().returnIndex();
            best = isEarlier ? read : best;
        }
        return best;
    }

    private static QuickRefutations.Sign pair(Read one, Read other, String text) {
        return new QuickRefutations.Sign(
                List.of(one.operation, other.operation),
                text + ", though nobody asked to remove anything");
    }
}
