package io.biplane.checker.domain;

import io.biplane.checker.history.Nil;
import io.biplane.checker.history.Operation;
import io.biplane.checker.history.Whole;
import io.biplane.checker.model.BankModel;
import io.biplane.checker.verdict.Verdict;

import java.math.BigInteger;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Money is moved, never made or lost: every read of all accounts, a list of {@code [account,
 * balance]} or an object, shows the same accounts with the same total. Balances are whole numbers:
 * sums of anything else may be rounded, which is no fault of the bank.
 */
public final class BankChecker {
    /** Accounts that are named in a sentence. */
    private static final int NAMED_MAX = 20;

    private BankChecker() {}

    /**
     * What must hold.
     *
     * @param accounts how many there are; empty if the first read says which
     * @param total of all balances; empty if the first read says it
     * @param allowsNegative whether a balance may be below zero
     */
    public record Rules(
            Optional<Integer> accounts, Optional<BigInteger> total, boolean allowsNegative) {}

    /** What the reads so far have in common. */
    private static final class Expected {
        private Optional<BigInteger> total;
        private Optional<Set<Object>> accounts = Optional.empty();

        /** The read that has said what the rules leave open; empty until one was in order. */
        private Optional<Operation> by = Optional.empty();
    }

    /** Checks the ok operations of the names given, such as {@code balance}. */
    public static Verdict check(List<Operation> operations, List<String> reads, Rules rules) {
        Report report = new Report("bank");
        Expected expected = new Expected();
        expected.total = rules.total;
        List<Operation> answered = operations.stream()
                .filter(read -> read.isOk() && reads.contains(read.f()))
                .toList();
        // Only a read that names accounts can have asked for some of them.
        int accountCount =
                rules.accounts.orElseGet(() -> answered.stream().allMatch(BankChecker::namesNone)
                        ? 0
                        : accountCount(answered, operations));
        for (Operation read : answered) {
            Optional<List<Row>> rows = Row.allOf(read.output())
                    .filter(all -> accounts(all.stream().map(Row::key)).size() == all.size());
            if (rows.isEmpty()) {
                report.undecided(read.describe() + " is no list of [account, balance]");
                continue;
            }
            Optional<Row> odd = rows.get().stream()
                    .filter(row -> row.isThere() && !Whole.isOne(row.value()))
                    .findFirst();
            if (odd.isPresent()) {
                report.undecided(read.describe() + " shows " + odd.get().value() + " of "
                        + odd.get().key() + "; balances must be whole numbers");
                continue;
            }
            report.judged();
            Optional<BigInteger> sum = sum(read, rows.get(), rules, report);
            if (rows.get().size() < accountCount && showsWhatItAsks(read, rows.get())) {
                report.undecided(
                        read.describe() + " asks for some accounts; linear-bank checks such reads");
            } else if (sum.isPresent()) {
                judge(read, rows.get(), sum.get(), rules, expected, report);
            }
        }
        if (expected.accounts.filter(Set::isEmpty).isPresent()) {
            report.undecided("no read shows an account");
        }
        expected.total.ifPresent(total -> report.fact("total", total));
        return report.verdict("reads of all accounts");
    }

    /** Counts the accounts of well-formed reads, and of transfers that may have taken effect. */
    private static int accountCount(List<Operation> reads, List<Operation> operations) {
        Stream<Object> moved = operations.stream()
                .filter(operation -> operation.f().equals("transfer")
                        && operation.isPossible()
                        && !operation.isOkButFalse())
                .flatMap(transfer -> BankModel.transferParts(transfer).stream().limit(2))
                .filter(account -> !(account instanceof Nil));
        Stream<Row> shown = reads.stream()
                .flatMap(read -> Row.allOf(read.output()).stream()
                        .filter(rows -> namesNone(read) || showsWhatItAsks(read, rows)))
                .flatMap(List::stream);
        return accounts(Stream.concat(shown.map(Row::key), moved)).size();
    }

    private static boolean namesNone(Operation read) {
        return !(read.input() instanceof List<?> asked) || asked.isEmpty();
    }

    private static boolean showsWhatItAsks(Operation read, List<Row> rows) {
        return !namesNone(read)
                && accounts(((List<?>) read.input()).stream())
                        .equals(accounts(rows.stream().map(Row::key)));
    }

    private static Set<Object> accounts(Stream<?> names) {
        return new LinkedHashSet<>(names.map(BankModel::account).toList());
    }

    /** Of the balances; empty if one of them is a fault by itself. */
    private static Optional<BigInteger> sum(
            Operation read, List<Row> rows, Rules rules, Report report) {
        BigInteger sum = BigInteger.ZERO;
        for (Row row : rows) {
            Optional<BigInteger> balance = Whole.big(row.value());
            if (balance.isEmpty()) {
                broken(report, "no-balance", read, "shows no balance of " + row.key());
                return Optional.empty();
            }
            sum = sum.add(balance.get());
            if (balance.get().signum() < 0 && !rules.allowsNegative) {
                broken(
                        report,
                        "negative-balance",
                        read,
                        "shows a balance of " + balance.get() + " of " + row.key());
                return Optional.empty();
            }
        }
        return Optional.of(sum);
    }

    private static void judge(
            Operation read,
            List<Row> rows,
            BigInteger sum,
            Rules rules,
            Expected expected,
            Report report) {
        Set<Object> accounts = accounts(rows.stream().map(Row::key));
        boolean isCounted =
                rules.accounts.map(count -> count == accounts.size()).orElse(true);
        if (!isCounted || !expected.accounts.map(accounts::equals).orElse(true)) {
            Supplier<String> what = () -> isCounted
                    ? difference(accounts, expected)
                    : "shows " + accounts.size() + " accounts, not " + rules.accounts.get();
            broken(report, "wrong-accounts", read, expected.by.filter(any -> isCounted), what);
            return;
        }
        if (!expected.total.map(sum::equals).orElse(true)) {
            Optional<Operation> other = expected.by.filter(any -> rules.total.isEmpty());
            broken(
                    report,
                    "wrong-total",
                    read,
                    other,
                    () -> "shows a total of " + sum + ", "
                            + other.map(by -> "but " + by.describe() + " one of")
                                    .orElse("expected") + " " + expected.total.get());
            return;
        }
        if (expected.by.isEmpty()) {
            expected.total = Optional.of(sum);
            expected.accounts = Optional.of(accounts);
            expected.by = Optional.of(read);
        }
    }

    private static String difference(Set<Object> accounts, Expected expected) {
        Set<Object> all = expected.accounts.orElseThrow();
        String lacking = without(all, accounts, "lacks ");
        String more = without(accounts, all, "has ");
        return lacking + (lacking.isEmpty() || more.isEmpty() ? "" : " and ") + more + ", unlike "
                + expected.by.orElseThrow().describe();
    }

    private static String without(Set<Object> some, Set<Object> others, String verb) {
        List<String> rest = some.stream()
                .filter(one -> !others.contains(one))
                .map(String::valueOf)
                .toList();
        return rest.isEmpty()
                ? ""
                : verb
                        + (rest.size() == 1 ? "the account " : "the accounts ")
                        + String.join(", ", rest.subList(0, Math.min(rest.size(), NAMED_MAX)))
                        + (rest.size() > NAMED_MAX ? ", … (" + rest.size() + ")" : "");
    }

    private static void broken(Report report, String kind, Operation read, String what) {
        broken(report, kind, read, Optional.empty(), () -> what);
    }

    /** @param other the read that it contradicts, if it contradicts no rule */
    private static void broken(
            Report report,
            String kind,
            Operation read,
            Optional<Operation> other,
            Supplier<String> what) {
        List<Operation> both = Stream.concat(Stream.of(read), other.stream()).toList();
        report.broken(kind, "", () -> read.describe() + "\n" + what.get(), both);
    }
}
