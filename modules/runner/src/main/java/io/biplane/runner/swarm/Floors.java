package io.biplane.runner.swarm;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.canary.Planting;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Share;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.result.Outcome;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How much a swarm has to have tried before it may say that all is well.
 *
 * @param runs that came to a verdict
 * @param reached what had to happen
 * @param operations that were acknowledged, over all runs
 * @param served percent of the runs with calm after their last fault in which every load was served
 *     again
 * @param canaries whether violations that were planted have to be found
 */
public record Floors(int runs, Reached reached, long operations, int served, boolean canaries) {
    /**
     * What has to have happened, and how often.
     *
     * @param faults how often each kind of fault in the files took effect
     * @param sometimes in how many runs of its file each {@code sometimes} happened
     * @param mechanisms in how many runs each was reached, by {@link Swarm#mechanisms}
     */
    public record Reached(int faults, int sometimes, Map<String, Integer> mechanisms) {
        public Reached {
            mechanisms = Collections.unmodifiableMap(new TreeMap<>(mechanisms));
        }

        private List<String> missed(Swarm swarm) {
            List<String> missed = new ArrayList<>();
            Map<String, Integer> counts = swarm.faults();
            counts.forEach((verb, count) -> {
                if (count < faults) {
                    missed.add(
                            "faults: " + verb + " took effect " + count + " times, the minimum is "
                                    + faults + (count == 0 ? ofMark(swarm) : ""));
                }
            });
            if (counts.isEmpty() && faults > 0) {
                missed.add(noFault(swarm));
            }
            for (Swarm.File file : swarm.files()) {
                missed.addAll(missed(swarm.only(file), file, counts));
            }
            for (Swarm.Sometimes some : swarm.sometimes()) {
                int count = some.share().count();
                if (count < sometimes) {
                    missed.add("sometimes: " + some.what() + " happened with "
                            + (count == 0
                                    ? "no seed"
                                    : count + " of " + some.share().total() + " seeds")
                            + " of " + some.file().path()
                            + (count == 0 ? "" : " and has to with " + sometimes));
                }
            }
            mechanisms.forEach((mechanism, least) -> {
                if (swarm.reached(mechanism) < least) {
                    missed.add(mechanism + ": was reached in " + swarm.reached(mechanism)
                            + " runs, the minimum is " + least);
                }
            });
            return missed;
        }

        private static String noFault(Swarm swarm) {
            return swarm.files().stream()
                    .flatMap(file -> file.header().scenarios().stream())
                    .filter(scenario ->
                            scenario.timeline().stream().anyMatch(TimelineStep::disturbs))
                    .flatMap(scenario -> scenario.environment().fork().stream())
                    .filter(fork -> !fork.crossedBy().isEmpty())
                    .findFirst()
                    .map(fork -> "faults: with seed " + fork.seed()
                            + " of the mark no fault is repeated after it; give a shorter 'every', or try"
                            + " another seed, as --from MARK:SEED")
                    .orElse("faults: there is none to try, in the files or of those that --faults"
                            + " leaves; add one, or give --floor faults=0" + ofMark(swarm));
        }

        private static String ofMark(Swarm swarm) {
            return swarm.files().stream()
                    .flatMap(file -> file.header().first().environment().fork().stream())
                    .findFirst()
                    .map(fork ->
                            "; a step that begins before the mark is left out of all runs if seed "
                                    + fork.seed()
                                    + " leaves it out: try another, as --from MARK:SEED")
                    .orElse("");
        }

        /** What other files have reached does not make up for one that has tried nothing. */
        private List<String> missed(Swarm own, Swarm.File file, Map<String, Integer> ofAll) {
            List<String> missed = new ArrayList<>();
            own.faults().forEach((verb, count) -> {
                if (count == 0 && faults > 0 && ofAll.get(verb) >= faults) {
                    missed.add("faults: " + verb + " took effect with no seed of " + file.path());
                }
            });
            // A step of the same verb does not make up for one that is dead.
            if (faults > 0 && own.faults().values().stream().allMatch(count -> count > 0)) {
                fired(own).forEach((step, most) -> {
                    if (most != Reach.Firing.DONE) {
                        String how = most == Reach.Firing.NEVER ? " fired" : " took effect";
                        missed.add("faults: step " + step + how + " with no seed of " + file.path()
                                + (most == Reach.Firing.NEVER ? ofMark(own) : ""));
                    }
                });
            }
            if (sometimes > 0) {
                neverJudged(own)
                        .forEach(bound ->
                                missed.add("sometimes: there was nothing with which to check "
                                        + bound + " with any seed of " + file.path()));
            }
            return missed;
        }

        /** Of a swarm of one file; before a mark, of the steps that its runs had. */
        private static Map<String, Reach.Firing> fired(Swarm swarm) {
            Map<String, Reach.Firing> fired = swarm.fired();
            for (Scenario written : swarm.files().get(0).header().scenarios()) {
                Reach.addFired(
                        fired, written, TriedFaults.owed(written), step -> Reach.Firing.NEVER);
            }
            return fired;
        }

        private static String name(String expectation, String variant) {
            return "'" + expectation + "'" + (variant.isEmpty() ? "" : " in " + variant);
        }

        private static void addJudged(
                Map<String, Boolean> isJudged, SeedRun.Variant variant, List<TimelineStep> steps) {
            for (ThresholdResult bound : variant.thresholds()) {
                isJudged.merge(
                        name(bound.threshold().text(), variant.label()),
                        bound.outcome() != Outcome.UNKNOWN,
                        Boolean::logicalOr);
            }
            for (CheckResult check : variant.checks()) {
                check.demandAmong(steps)
                        .ifPresent(demand -> isJudged.merge(
                                name(demand, variant.label()),
                                check.outcome() != Outcome.UNKNOWN,
                                Boolean::logicalOr));
            }
        }

        /** Of a swarm of one file. */
        private static List<String> neverJudged(Swarm swarm) {
            Map<String, Boolean> isJudged = new TreeMap<>();
            List<TimelineStep> steps = new ArrayList<>();
            // A seed leaves a bound out with its step, so all seeds may have.
            for (Scenario written : swarm.files().get(0).header().scenarios()) {
                steps.addAll(written.timeline());
                written.thresholds()
                        .forEach(bound -> isJudged.put(
                                name(bound.text(), written.variant().label()), false));
            }
            swarm.runs().stream()
                    .flatMap(run -> run.run().stream())
                    .flatMap(run -> run.variants().stream())
                    .forEach(variant -> addJudged(isJudged, variant, steps));
            return isJudged.keySet().stream()
                    .filter(bound -> !isJudged.get(bound))
                    .toList();
        }
    }

    private static int ended(Swarm swarm) {
        return swarm.runs().size() - swarm.share(SwarmRun.Verdict.RAN_OUT).count();
    }

    /** What the swarm fell short of, in words; empty when of nothing. */
    public List<String> missed(Swarm swarm) {
        List<String> missed = new ArrayList<>();
        if (ended(swarm) < runs) {
            missed.add("runs: " + ended(swarm) + " came to a verdict, " + runs + " have to");
        } else {
            int ofEach = runs / swarm.files().size();
            swarm.files().stream()
                    .filter(file -> ended(swarm.only(file)) < ofEach)
                    .forEach(file ->
                            missed.add("runs: " + ended(swarm.only(file)) + " of " + file.path()
                                    + " came to a verdict, " + ofEach + " of each file have to"));
        }
        missed.addAll(reached.missed(swarm));
        long acknowledged = acknowledged(swarm);
        List<Swarm.File> loaded = swarm.files().stream()
                .filter(file -> !file.header().first().loads().isEmpty())
                .toList();
        if (acknowledged < operations && !loaded.isEmpty()) {
            missed.add("operations: " + acknowledged + " were acknowledged, " + operations
                    + " have to be");
        } else if (operations > 0) {
            loaded.stream()
                    .filter(file -> acknowledged(swarm.only(file)) == 0)
                    .forEach(file -> missed.add(
                            "operations: none was acknowledged with any seed of " + file.path()));
        }
        Share share = served(swarm);
        if (100L * share.count() < (long) served * share.total()) {
            missed.add("served: every load was served again after the last fault in "
                    + share.count() + " of " + share.total() + " runs, it has to be in " + served
                    + "%; if the cluster needs more time, give the file a later horizon");
            missed.addAll(unserved(swarm));
        } else if (served > 0 && share.total() == 0) {
            boolean hasEnded = swarm.runs().stream().anyMatch(SwarmRun::isReachKnown);
            missed.add(
                    hasEnded
                            ? "served: no run went on after its last fault; end the faults before the"
                                    + " horizon, by 'for' or 'heal', and leave a node the time"
                                    + " to start, or give --floor served=0"
                            : "served: no run came to its end");
        } else if (served > 0) {
            loaded.stream()
                    .filter(file -> served(swarm.only(file)).total() == 0)
                    .forEach(file -> missed.add(
                            "served: no run of " + file.path() + " went on after its last fault"));
        }
        if (canaries) {
            swarm.canaries().stream()
                    .filter(canary -> canary.foundBy().isEmpty())
                    .forEach(
                            blind -> missed.add("canary: " + blind.words() + remedy(blind, swarm)));
            loaded.forEach(file -> missed.addAll(unread(file)));
        }
        return missed;
    }

    private static List<String> unread(Swarm.File file) {
        return Planting.ownAndUnread(file.header().first()).stream()
                .map(load -> "canary: no check reads the history of " + load + " in " + file.path()
                        + "; let 'always' have a checker of that load, or give --floor canary=0")
                .toList();
    }

    /** Of each file the first run that was not served: what it lacked, and how to see it. */
    private static List<String> unserved(Swarm swarm) {
        List<SwarmRun> runs = swarm.runs().stream()
                .filter(run -> run.reach().recovery() == Reach.Recovery.NOT_SERVED)
                .toList();
        return swarm.byFile(runs).stream()
                .map(own -> own.get(0))
                .map(run -> "served: " + run.reach().unserved() + "; see "
                        + swarm.file(run).replayCommand(run))
                .toList();
    }

    private static long acknowledged(Swarm swarm) {
        return swarm.runs().stream()
                .mapToLong(run -> run.reach().acknowledged())
                .sum();
    }

    private static String remedy(CanaryRun blind, Swarm swarm) {
        return switch (blind.canary()) {
            case HISTORY ->
                "; let 'always' have a check of the load"
                        + Planting.finder(swarm.file(blind.run()).header().first())
                                .map(check -> ", such as " + check)
                                .orElse("")
                        + ", or give --floor canary=0";
            case INVARIANT -> "; this build's invariants do not see";
        };
    }

    /** Of the runs that had calm after their last fault, those in which every load was served. */
    public static Share served(Swarm swarm) {
        List<Reach.Recovery> calm = swarm.runs().stream()
                .map(run -> run.reach().recovery())
                .filter(recovery -> recovery != Reach.Recovery.NO_CALM)
                .toList();
        return new Share(
                (int) calm.stream()
                        .filter(recovery -> recovery == Reach.Recovery.SERVED)
                        .count(),
                calm.size());
    }
}
