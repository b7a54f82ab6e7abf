package io.biplane.junit.instance;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The timeout that JUnit would give to a test method. Source: JUnit's user guide, "Timeouts". */
@NullMarked
final class MethodTimeout {
    private static final String KEY = "junit.jupiter.execution.timeout.";
    private static final Pattern DURATION = Pattern.compile("([1-9]\\d{0,17}) ?([nμm]?s|m|h|d)?");

    private MethodTimeout() {}

    static Optional<Duration> of(ExtensionContext test) {
        if (test.getConfigurationParameter(KEY + "mode").equals(Optional.of("disabled"))) {
            return Optional.empty();
        }
        for (ExtensionContext at = test; at != null; at = at.getParent().orElse(null)) {
            Optional<Timeout> written = at.getElement()
                    .flatMap(one -> AnnotationSupport.findAnnotation(one, Timeout.class));
            if (written.isPresent()) {
                return written.map(one -> Duration.ofNanos(one.unit().toNanos(one.value())));
            }
        }
        return Stream.of("testtemplate.method.default", "testable.method.default", "default")
                .flatMap(key -> test.getConfigurationParameter(KEY + key).stream())
                .map(text -> DURATION.matcher(text.strip().toLowerCase(Locale.ROOT)))
                .filter(Matcher::matches)
                .map(MethodTimeout::duration)
                .findFirst();
    }

    private static Duration duration(Matcher text) {
        TimeUnit unit = switch (String.valueOf(text.group(2))) {
            case "ns" -> TimeUnit.NANOSECONDS;
            case "μs" -> TimeUnit.MICROSECONDS;
            case "ms" -> TimeUnit.MILLISECONDS;
            case "m" -> TimeUnit.MINUTES;
            case "h" -> TimeUnit.HOURS;
            case "d" -> TimeUnit.DAYS;
            default -> TimeUnit.SECONDS;
        };
        return Duration.ofNanos(unit.toNanos(Long.parseLong(text.group(1))));
    }
}
