package io.biplane.clustered.message;

import io.biplane.runner.swarm.SwarmRun;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Cuts results into messages, and joins those of one worker again. A message has a greatest length
 * and a broken run's witnesses have none; most results are one part.
 */
public final class ResultParts {
    /** JSON takes up to six bytes for a character, and a message may have 2 MiB. */
    private static final int CHARACTERS_MAX = 256 << 10;

    private final StringBuilder joined = new StringBuilder();
    private int job;

    /** The messages that tell a result, in their order. */
    public static List<ToCoordinator.Ended> of(String worker, String order, int job, SwarmRun run) {
        String whole = Json.write(run);
        List<ToCoordinator.Ended> parts = new ArrayList<>();
        for (int offset = 0; offset < whole.length(); offset += CHARACTERS_MAX) {
            String text =
                    whole.substring(offset, Math.min(whole.length(), offset + CHARACTERS_MAX));
            parts.add(new ToCoordinator.Ended(worker, order, job, offset, whole.length(), text));
        }
        return parts;
    }

    /**
     * Takes the next part that has arrived. One behind a part that was lost is passed over.
     *
     * @return the result that it completes
     */
    public Optional<SwarmRun> add(ToCoordinator.Ended part) {
        if (part.offset() == 0) {
            joined.setLength(0);
            job = part.job();
        }
        if (part.job() != job || part.offset() != joined.length()) {
            return Optional.empty();
        }
        joined.append(part.text());
        return joined.length() == part.length()
                ? Json.readIfWhole(joined.toString(), SwarmRun.class)
                : Optional.empty();
    }
}
