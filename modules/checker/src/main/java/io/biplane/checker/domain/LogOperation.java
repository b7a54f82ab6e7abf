package io.biplane.checker.domain;

import io.biplane.checker.history.EventType;
import io.biplane.checker.history.Nil;
import io.biplane.checker.history.Operation;
import io.biplane.checker.model.ModelMismatchException;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an operation did to logs.
 *
 * @param operation where it comes from
 * @param assigns whether it says which keys are polled from then on
 * @param keys which
 * @param sends by key the messages it sent, in order, with the offsets that its completion tells
 * @param polls by key the messages it was given, in order; also if it then did not end well
 */
record LogOperation(
        Operation operation,
        boolean assigns,
        List<Object> keys,
        Map<Object, List<Message>> sends,
        Map<Object, List<Message>> polls) {
    private static final String SHAPE =
            "a list of [\"send\", key, message] and [\"poll\"], answered by"
                    + " [\"send\", key, [offset, message]] and [\"poll\", {key: [[offset, message], …]}]";

    /**
     * A message, where it is in its log if that is known, and by which step it came, from 0.
     *
     * @param basis the other operations without which it would not be known to be there
     */
    record Message(Optional<Long> offset, Object value, int step, List<Operation> basis) {
        Message(Optional<Long> offset, Object value, int step) {
            this(offset, value, step, List.of());
        }

        @Override
        public String toString() {
            return offset.map(at -> value + " at offset " + at).orElse(String.valueOf(value));
        }
    }

    /** A message as an operation tells of it. */
    record Told(Message message, LogOperation by) {
        long offset() {
            return message.offset().orElseThrow();
        }

        /** That operation, and those that the offset rests on. */
        List<Operation> witnesses() {
            List<Operation> all = new ArrayList<>(List.of(by.operation));
            all.addAll(message.basis());
            return all;
        }
    }

    /** Whether it asks for messages, whatever came. */
    boolean isPolling() {
        return operation.f().equals("poll")
                || !assigns
                        && operation.input() instanceof List<?> steps
                        && steps.stream()
                                .anyMatch(step -> step instanceof List<?> words
                                        && words.indexOf("poll") == 0);
    }

    /** Reads an operation; empty if it has nothing to do with logs. */
    static Optional<LogOperation> parse(Operation operation) throws ModelMismatchException {
        String f = operation.f();
        boolean assigns = f.equals("assign") || f.equals("subscribe");
        if (f.equals("crash")) {
            // The consumer that follows polls no key yet.
            return Optional.of(new LogOperation(
                    operation, true, List.of(), new LinkedHashMap<>(), new LinkedHashMap<>()));
        }
        if (!assigns && !f.equals("send") && !f.equals("poll") && !f.equals("txn")) {
            return Optional.empty();
        }
        Object answer =
                operation.outcome() == EventType.INFO ? operation.partial() : operation.output();
        if (operation.isOk() && !(assigns && answer instanceof Nil)) {
            LogOperation answered = parse(operation, assigns, answer, true);
            if (!assigns && operation.input() instanceof List<?> asked) {
                answered.checkAnswers(asked);
            }
            return Optional.of(answered);
        }
        LogOperation asked = parse(operation, assigns, operation.input(), false);
        if (assigns || !(answer instanceof List<?>) || answer.equals(operation.input())) {
            return Optional.of(asked);
        }
        try {
            return Optional.of(asked.with(parse(operation, false, answer, true)));
        } catch (ModelMismatchException noAnswer) {
            // What did not end well owes none; its value may be anything.
            return Optional.of(asked);
        }
    }

    private static LogOperation parse(
            Operation operation, boolean assigns, Object value, boolean isAnswer)
            throws ModelMismatchException {
        if (!(value instanceof List<?> items)) {
            throw mismatch(operation, assigns ? "a list of keys" : SHAPE);
        }
        LogOperation parsed = new LogOperation(
                operation,
                assigns,
                new ArrayList<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>());
        for (int i = 0; i < items.size(); i++) {
            if (assigns) {
                parsed.keys.add(key(items.get(i)));
            } else if (items.get(i) instanceof List<?> step && !step.isEmpty()) {
                parsed.add(step, i, isAnswer);
            } else {
                throw mismatch(operation, SHAPE);
            }
        }
        return parsed;
    }

    /** What was asked, with as much as an answer tells of it that need not be whole. */
    private LogOperation with(LogOperation answer) {
        Map<Object, List<Message>> placed = new LinkedHashMap<>();
        sends.forEach((key, messages) -> {
            Map<Object, Message> told = new LinkedHashMap<>();
            answer.sends.getOrDefault(key, List.of()).forEach(one -> told.put(one.value(), one));
            placed.put(
                    key,
                    messages.stream()
                            .map(one -> told.getOrDefault(one.value(), one))
                            .toList());
        });
        return new LogOperation(operation, false, keys, placed, answer.polls);
    }

    /** An answer has the sends that were asked for. */
    private void checkAnswers(List<?> asked) throws ModelMismatchException {
        Map<Object, List<Object>> wanted = new LinkedHashMap<>();
        for (Object item : asked) {
            if (item instanceof List<?> step && step.size() == 3 && step.get(0).equals("send")) {
                wanted.computeIfAbsent(key(step.get(1)), name -> new ArrayList<>())
                        .add(step.get(2));
            }
        }
        Map<Object, List<Object>> told = new LinkedHashMap<>();
        sends.forEach((name, all) ->
                told.put(name, List.copyOf(all.stream().map(Message::value).toList())));
        if (!wanted.equals(told)) {
            throw mismatch(operation, "the sends that were invoked");
        }
    }

    /** An object's keys are texts: a key that is a number is the one of that text. */
    private static Object key(Object name) {
        return name instanceof Long number ? number.toString() : name;
    }

    private void add(List<?> step, int number, boolean isAnswer) throws ModelMismatchException {
        if (step.get(0).equals("send") && step.size() == 3) {
            Optional<Message> placed = isAnswer ? message(step.get(2), number) : Optional.empty();
            add(
                    sends,
                    step.get(1),
                    placed.orElse(new Message(Optional.empty(), step.get(2), number)));
        } else if (step.get(0).equals("poll") && step.size() <= 2) {
            boolean hasAnswer = step.size() == 2 && !(step.get(1) instanceof Nil);
            if (isAnswer && hasAnswer) {
                addPolls(step.get(1), number);
            }
        } else {
            throw mismatch(operation, SHAPE);
        }
    }

    private void addPolls(Object answer, int number) throws ModelMismatchException {
        Optional<List<Row>> rows = Row.allOf(answer);
        if (rows.isEmpty()) {
            throw mismatch(operation, SHAPE);
        }
        for (Row row : rows.get()) {
            if (!(row.value() instanceof List<?> messages)) {
                throw mismatch(operation, SHAPE);
            }
            for (Object item : messages) {
                add(
                        polls,
                        row.key(),
                        message(item, number).orElseThrow(() -> mismatch(operation, SHAPE)));
            }
        }
    }

    private static void add(Map<Object, List<Message>> to, Object name, Message message) {
        to.computeIfAbsent(key(name), key -> new ArrayList<>()).add(message);
    }

    /** From {@code [offset, message]}, or {@code [null, message]} if nobody knows where. */
    private Optional<Message> message(Object value, int step) throws ModelMismatchException {
        if (!(value instanceof List<?> pair) || pair.size() != 2) {
            return Optional.empty();
        }
        if (pair.get(0) instanceof Nil) {
            return Optional.of(new Message(Optional.empty(), pair.get(1), step));
        }
        if (pair.get(0) instanceof Long offset && offset < 0) {
            throw mismatch(operation, "offsets from 0 on");
        }
        return pair.get(0) instanceof Long offset
                ? Optional.of(new Message(Optional.of(offset), pair.get(1), step))
                : Optional.empty();
    }

    private static ModelMismatchException mismatch(Operation operation, String expected) {
        return new ModelMismatchException("kafka", operation, expected);
    }
}
