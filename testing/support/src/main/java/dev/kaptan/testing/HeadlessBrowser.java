package dev.kaptan.testing;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A headless Chromium, driven by chromedriver over <a
 * href="https://www.w3.org/TR/webdriver2/">WebDriver</a>, which is plain JSON over HTTP. {@code
 * -Dkaptan.browser=firefox} selects Firefox and geckodriver, which has no console log.
 */
public final class HeadlessBrowser implements AutoCloseable {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String ELEMENT = "element-6066-11e4-a52e-4f735466cecf";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final boolean FIREFOX = "firefox".equals(System.getProperty("kaptan.browser"));
    private static final String DRIVER = FIREFOX ? "geckodriver" : "chromedriver";

    private final HttpClient http = HttpClient.newHttpClient();
    private final Process driver;
    private final URI base;
    private final String session;
    private final List<String> log = new ArrayList<>();

    public static boolean isInstalled() {
        try {
            var version = new ProcessBuilder(DRIVER, "--version").start();
            return version.waitFor(30, TimeUnit.SECONDS) && version.exitValue() == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * @param folder the directory for chromedriver's log
     */
    public HeadlessBrowser(Path folder) throws IOException, InterruptedException {
        int port = FreePort.any();
        driver =
                new ProcessBuilder(DRIVER, "--port=" + port)
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve(DRIVER + ".log").toFile())
                        .start();
        base = URI.create("http://127.0.0.1:" + port + "/");
        awaitDriver();
        try {
            session = post("session", capabilities()).path("sessionId").asString("");
        } catch (IOException | InterruptedException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void awaitDriver() {
        try {
            Polling.await(DRIVER, TIMEOUT)
                    .failFast(DRIVER + " exited", () -> !driver.isAlive())
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(
                            () -> call(HttpRequest.newBuilder(base.resolve("status")).GET()));
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /**
     * Disables Chromium's sandbox, which root cannot use, and /dev/shm, which is too small in a
     * container.
     */
    private static ObjectNode capabilities() {
        return (ObjectNode)
                JSON.readTree(
                        """
                        {"capabilities": {"alwaysMatch": {
                          "acceptInsecureCerts": true,
                          "moz:firefoxOptions": {"args": ["-headless", "-width=1200", "-height=1600"]},
                          "goog:loggingPrefs": {"browser": "ALL"},
                          "goog:chromeOptions": {"args": [
                            "--headless=new", "--no-sandbox", "--disable-dev-shm-usage",
                            "--disable-gpu", "--window-size=1200,1600"]}}}}
                        """);
    }

    private JsonNode call(HttpRequest.Builder request) throws IOException, InterruptedException {
        var response = http.send(request.timeout(TIMEOUT).build(), BodyHandlers.ofString());
        var value = JSON.readTree(response.body()).path("value");
        if (response.statusCode() != 200) {
            throw new WebDriverException(
                    value.path("error").asString(""), value.path("message").asString(""));
        }
        return value;
    }

    private static final class WebDriverException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        WebDriverException(String error, String message) {
            super(error + ": " + message);
        }
    }

    private JsonNode post(String path, ObjectNode body) throws IOException, InterruptedException {
        return call(
                HttpRequest.newBuilder(base.resolve(path))
                        .POST(BodyPublishers.ofString(body.toString())));
    }

    private JsonNode inSession(String command, ObjectNode body)
            throws IOException, InterruptedException {
        return post("session/" + session + "/" + command, body);
    }

    /**
     * Thrown when Chromium aborts requests because a network interface changed, which happens with
     * every new container.
     */
    public static final class NetworkChangedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static final String NETWORK_CHANGED = "ERR_NETWORK_CHANGED";

    public void open(URI page) throws IOException, InterruptedException {
        inSession("url", JSON.createObjectNode().put("url", page.toString()));
        requireConnection(text("body"));
    }

    private static void requireConnection(String output) {
        if (output.contains(NETWORK_CHANGED)) {
            throw new NetworkChangedException();
        }
    }

    /** A scenario that can start again from its beginning. */
    public interface Scenario {
        void run() throws Exception;
    }

    /** Repeats the scenario until no {@link NetworkChangedException} interrupts it. */
    public static void uninterrupted(Scenario scenario) throws Exception {
        try {
            scenario.run();
        } catch (NetworkChangedException e) {
            uninterrupted(scenario);
        }
    }

    /** Discards the next click unless it reaches the element that the argument selects. */
    private static final String GUARD_CLICK =
            """
            window.clickGuard?.abort();
            window.clickGuard = new AbortController();
            window.clickMissed = false;
            addEventListener("click", event => {
              if (event.isTrusted && event.detail && !event.target.closest(arguments[0])) {
                window.clickMissed = true;
                event.preventDefault();
                event.stopImmediatePropagation();
              }
            }, { capture: true, once: true, signal: window.clickGuard.signal });
            """;

    /**
     * Waits until the element exists and is clickable, then clicks it. WebDriver clicks where the
     * element was a moment ago, so a click that misses on a scrolling page is repeated.
     */
    public void click(String selector) throws IOException, InterruptedException {
        var guard = text("script", GUARD_CLICK);
        guard.putArray("args").add(selector);
        retry(() -> {
            inSession("execute/sync", guard);
            inSession(element(selector) + "/click", JSON.createObjectNode());
            if (clickMissed()) {

                throw new AssertionError("the click missed " + selector);
            }
        });
    }

    private boolean clickMissed() throws IOException, InterruptedException {
        try {
            return evaluate("window.clickMissed").equals("true");
        } catch (WebDriverException navigating) {
            return false;
        }
    }

    public void type(String selector, String text) throws IOException, InterruptedException {
        retry(() -> inSession(element(selector) + "/value", text("text", text)));
    }

    /** Presses keys in whatever has the focus. */
    public void press(String keys) throws IOException, InterruptedException {
        var body = JSON.createObjectNode();
        var keyboard = body.putArray("actions").addObject().put("type", "key").put("id", "keys");
        var actions = keyboard.putArray("actions");
        for (var key : keys.split("")) {
            actions.add(text("type", "keyDown").put("value", key));
            actions.add(text("type", "keyUp").put("value", key));
        }
        inSession("actions", body);
    }

    public void reload() throws IOException, InterruptedException {
        inSession("refresh", JSON.createObjectNode());
    }

    /** Waits for an element that contains the text. */
    public void awaitText(String selector, String text) throws IOException, InterruptedException {
        retry(() -> {
            var found = text(selector);
            if (!found.contains(text)) {
                throw new AssertionError("%s lacks '%s': %s".formatted(selector, text, found));
            }
        });
    }

    /** Evaluates a JavaScript expression in the page. */
    public String evaluate(String expression) throws IOException, InterruptedException {
        var body = text("script", "return String(" + expression + ")");
        body.putArray("args");
        return inSession("execute/sync", body).asString();
    }

    /** Waits until a JavaScript expression has the expected value. */
    public void awaitValue(String expression, String expected)
            throws IOException, InterruptedException {
        retry(() -> {
            var found = evaluate(expression);
            if (!found.equals(expected)) {
                throw new AssertionError(
                        "%s is '%s', not '%s'".formatted(expression, found, expected));
            }
        });
    }

    /** Returns the result of a JavaScript promise. */
    public String awaitPromise(String promise) throws IOException, InterruptedException {
        var script =
                "const tell = arguments[0]; (%s).then(v => tell(String(v)), e => tell(String(e)))";
        var body = text("script", script.formatted(promise));
        body.putArray("args");
        return inSession("execute/async", body).asString();
    }

    /** Takes a PNG screenshot at the given window size. */
    public byte[] screenshot(int width, int height) throws IOException, InterruptedException {
        inSession("window/rect", JSON.createObjectNode().put("width", width).put("height", height));
        var picture = call(HttpRequest.newBuilder(command("screenshot")).GET());
        return Base64.getDecoder().decode(picture.asString());
    }

    private URI command(String name) {
        return base.resolve("session/" + session + "/" + name);
    }

    private String text(String selector) throws IOException, InterruptedException {
        var body = text("script", "return document.querySelector(arguments[0])?.innerText ?? ''");
        body.putArray("args").add(selector);
        return inSession("execute/sync", body).asString();
    }

    private void pause() throws IOException, InterruptedException {
        int known = log.size();
        log().subList(known, log.size()).forEach(HeadlessBrowser::requireConnection);
        Thread.sleep(50);
    }

    private static ObjectNode text(String name, String value) {
        return JSON.createObjectNode().put(name, value);
    }

    private String element(String selector) throws IOException, InterruptedException {
        var found = inSession("element", text("using", "css selector").put("value", selector));
        return "element/" + found.path(ELEMENT).asString("");
    }

    private interface Attempt {
        void run() throws IOException, InterruptedException;
    }

    /** A command also fails if the page navigates meanwhile. */
    private void retry(Attempt attempt) throws IOException, InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                attempt.run();
                return;
            } catch (WebDriverException | AssertionError e) {
                if (System.nanoTime() > end) {
                    var page = text("body");
                    requireConnection(page);
                    throw new AssertionError(
                            "%s%nat %s, which shows: %.1000s"
                                    .formatted(e.getMessage(), evaluate("location.href"), page),
                            e);
                }
                pause();
            }
        }
    }

    /** Returns the console log so far, including Content Security Policy violations. */
    public List<String> log() throws IOException, InterruptedException {
        if (FIREFOX) {
            return log;
        }
        for (var line : inSession("se/log", text("type", "browser"))) {
            log.add(line.path("message").asString(""));
        }
        return log;
    }

    /** Returns the CPU time that the browser's processes have used. */
    public Duration cpu() {
        return driver.descendants()
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    public void close() {
        driver.descendants().forEach(ProcessHandle::destroyForcibly);
        driver.destroyForcibly();
    }
}
