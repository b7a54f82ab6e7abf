package io.biplane.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.security.auth.module.UnixSystem;

import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** One headless Chromium for all tests. Elements are named by CSS selectors. */
final class Browser {
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(Long.getLong("ui.patience", 90));

    private static Browser shared;

    private final ChromeDriver driver;

    /** The warnings and errors of all pages since the test began. */
    private final List<String> log = new ArrayList<>();

    private Browser() {
        ChromeOptions options = new ChromeOptions()
                .setBinary(onPath("chromium", "chromium-browser", "google-chrome"))
                .addArguments(
                        "--headless",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--disable-dev-shm-usage",
                        "--disable-features=AutofillServerCommunication,OptimizationHints",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
        if (File.separatorChar == '/' && new UnixSystem().getUid() == 0) {
            // Chromium does not start as root otherwise.
            options.addArguments("--no-sandbox");
        }
        // With a named driver, Selenium downloads nothing.
        driver = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(onPath("chromedriver"))
                        .build(),
                options);
        Runtime.getRuntime().addShutdownHook(new Thread(driver::quit));
    }

    /** The browser, at 1280 × 720 and logged in nowhere. */
    static Browser shared() {
        shared = shared == null ? new Browser() : shared;
        shared.driver.get("about:blank");
        shared.driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
        shared.resize(1280, 720);
        shared.pageErrors();
        shared.log.clear();
        return shared;
    }

    private static File onPath(String... names) {
        return Arrays.stream(names)
                .flatMap(name -> Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                        .map(folder -> new File(folder, name)))
                .filter(File::canExecute)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(names[0]
                        + " is not on the PATH; on Debian, install chromium and chromium-driver"));
    }

    ChromeDriver driver() {
        return driver;
    }

    /** The exceptions and rejected promises that no page has caught since the test began. */
    List<String> pageErrors() {
        driver.manage().logs().get("browser").forEach(entry -> log.add(entry.getMessage()));
        return log.stream().filter(line -> line.contains("Uncaught")).distinct().toList();
    }

    void resize(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    void open(String url) {
        driver.get(url);
    }

    /** Fills in the login form that is shown, by keyboard. */
    void logIn(String user, String password) {
        find("#login [name=username]").sendKeys(user, Keys.TAB, password, Keys.ENTER);
    }

    /** Waits until there is such an element. */
    WebElement find(String selector) {
        return await(
                        selector,
                        () -> driver.findElements(By.cssSelector(selector)),
                        found -> !found.isEmpty())
                .get(0);
    }

    void click(String selector) {
        find(selector).click();
    }

    /** The text of each such element, now. */
    List<String> texts(String selector) {
        return strings(
                "return [...document.querySelectorAll(arguments[0])].map(e => e.textContent.trim())",
                selector);
    }

    /** Waits until one such element contains the text, and returns all its text. */
    String awaitText(String selector, String text) {
        return await(
                selector + " with " + text,
                () -> String.join("\n", texts(selector)),
                found -> found.contains(text));
    }

    /** Waits until a chart's text for screen readers contains the pattern. */
    void awaitChart(String id, String pattern) {
        await(
                "chart " + id + " with " + pattern,
                () -> find("#" + id + " .plot").getDomAttribute("aria-label"),
                Pattern.compile(pattern).asPredicate());
    }

    /** Presses keys, wherever the focus is. */
    void press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /** Presses Tab until such an element has the focus. */
    void tabTo(String selector) {
        find(selector);
        for (int i = 0; i < 100; i++) {
            if (hasFocus(selector)) {
                return;
            }
            press(Keys.TAB);
        }
        throw new AssertionError("Tab does not reach " + selector);
    }

    boolean hasFocus(String selector) {
        return Boolean.TRUE.equals(driver.executeScript(
                "return document.activeElement.matches(arguments[0])", selector));
    }

    /** Asks again until the value is as wanted. */
    <T> T await(String what, Supplier<T> value, Predicate<T> isWanted) {
        long endNanos = System.nanoTime() + PATIENCE_NANOS;
        T last = value.get();
        while (!isWanted.test(last)) {
            if (!pageErrors().isEmpty() || System.nanoTime() > endNanos) {
                throw new AssertionError("waited in vain for " + what + ", last " + last + ", at "
                        + driver.getCurrentUrl() + ":\n" + texts("body")
                        + "\n" + log);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            last = value.get();
        }
        return last;
    }

    /**
     * Asserts that nothing scrolls sideways or lies outside the window, at 390 px and at 1280 ×
     * 720. With {@code -Dui.screenshots=DIR} it saves both under that name.
     */
    void assertFits(String name) {
        for (int width : new int[] {390, 1280}) {
            resize(width, width == 390 ? 1400 : 720);
            // Charts follow their boxes one frame later.
            driver.executeAsyncScript(
                    "requestAnimationFrame(() => requestAnimationFrame(arguments[0]))");
            screenshot(name + "-" + width);
            assertThat(strings("""
                            const wide = e => e.scrollWidth > e.clientWidth + 1;
                            const outside = e => e.getBoundingClientRect().right > innerWidth + 1;
                            return [
                              ...[...document.querySelectorAll('html, #page, .card, .link, .tile')].filter(wide),
                              ...[...document.querySelectorAll('button, a, select, input, td, li')].filter(outside),
                            ].map(e => e.outerHTML.slice(0, 100));
                            """)).as("cut off on %s at %d px", name, width).isEmpty();
        }
    }

    private void screenshot(String name) {
        String folder = System.getProperty("ui.screenshots");
        try {
            if (folder != null) {
                Files.write(
                        Files.createDirectories(Path.of(folder)).resolve(name + ".png"),
                        driver.getScreenshotAs(OutputType.BYTES));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private List<String> strings(String script, Object... arguments) {
        return ((List<?>) driver.executeScript(script, arguments))
                .stream().map(String::valueOf).toList();
    }
}
