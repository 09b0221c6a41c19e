package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.FreePort;
import dev.kaptan.testing.Polling;

import tools.jackson.databind.JsonNode;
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
 * href="https://www.w3.org/TR/webdriver2/">WebDriver</a>, which is plain JSON over HTTP.
 */
final class HeadlessBrowser implements AutoCloseable {

    private static final String ELEMENT = "element-6066-11e4-a52e-4f735466cecf";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final HttpClient http = HttpClient.newHttpClient();
    private final Process driver;
    private final URI base;
    private final String session;
    private final List<String> log = new ArrayList<>();

    static boolean isInstalled() {
        try {
            var version = new ProcessBuilder("chromedriver", "--version").start();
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
    HeadlessBrowser(Path folder) throws IOException, InterruptedException {
        int port = FreePort.any();
        driver =
                new ProcessBuilder("chromedriver", "--port=" + port)
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("chromedriver.log").toFile())
                        .start();
        base = URI.create("http://127.0.0.1:" + port + "/");
        awaitDriver();
        try {
            session = Json.text(post("session", capabilities()), "sessionId");
        } catch (IOException | InterruptedException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void awaitDriver() {
        try {
            Polling.await("chromedriver", TIMEOUT)
                    .failFast("chromedriver exited", () -> !driver.isAlive())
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
                Json.parse(
                        """
                        {"capabilities": {"alwaysMatch": {
                          "acceptInsecureCerts": true,
                          "goog:loggingPrefs": {"browser": "ALL"},
                          "goog:chromeOptions": {"args": [
                            "--headless=new", "--no-sandbox", "--disable-dev-shm-usage",
                            "--disable-gpu", "--window-size=1200,1600"]}}}}
                        """);
    }

    private JsonNode call(HttpRequest.Builder request) throws IOException, InterruptedException {
        var response = http.send(request.timeout(TIMEOUT).build(), BodyHandlers.ofString());
        var value = Json.parse(response.body()).path("value");
        if (response.statusCode() != 200) {
            throw new WebDriverException(Json.text(value, "error"), Json.text(value, "message"));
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
    static final class NetworkChangedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static final String NETWORK_CHANGED = "ERR_NETWORK_CHANGED";

    void open(URI page) throws IOException, InterruptedException {
        inSession("url", Json.object().put("url", page.toString()));
        requireConnection(text("body"));
    }

    private static void requireConnection(String output) {
        if (output.contains(NETWORK_CHANGED)) {
            throw new NetworkChangedException();
        }
    }

    /** Waits until the element exists and is clickable, then clicks it. */
    void click(String selector) throws IOException, InterruptedException {
        withRetries(selector, element -> inSession(element + "/click", Json.object()));
    }

    void type(String selector, String text) throws IOException, InterruptedException {
        withRetries(selector, element -> inSession(element + "/value", text("text", text)));
    }

    /** Waits for an element that contains the text. */
    void awaitText(String selector, String text) throws IOException, InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        String found = text(selector);
        while (!found.contains(text) && System.nanoTime() < end) {
            pause();
            found = text(selector);
        }
        assertThat(found).as(selector).contains(text);
    }

    /** Evaluates a JavaScript expression in the page. */
    String evaluate(String expression) throws IOException, InterruptedException {
        var body = text("script", "return String(" + expression + ")");
        body.putArray("args");
        return inSession("execute/sync", body).asString();
    }

    /** Waits until a JavaScript expression has the expected value. */
    void awaitValue(String expression, String expected) throws IOException, InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        String found = evaluate(expression);
        while (!found.equals(expected) && System.nanoTime() < end) {
            pause();
            found = evaluate(expression);
        }
        assertThat(found).as(expression).isEqualTo(expected);
    }

    /** Returns the result of a JavaScript promise. */
    String awaitPromise(String promise) throws IOException, InterruptedException {
        var script =
                "const tell = arguments[0]; (%s).then(v => tell(String(v)), e => tell(String(e)))";
        var body = text("script", script.formatted(promise));
        body.putArray("args");
        return inSession("execute/async", body).asString();
    }

    /** Takes a PNG screenshot at the given window size. */
    byte[] screenshot(int width, int height) throws IOException, InterruptedException {
        inSession("window/rect", Json.object().put("width", width).put("height", height));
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
        return Json.object().put(name, value);
    }

    private interface ElementAction {
        void on(String element) throws IOException, InterruptedException;
    }

    private void withRetries(String selector, ElementAction elementAction)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                var found =
                        inSession("element", text("using", "css selector").put("value", selector));
                elementAction.on("element/" + Json.text(found, ELEMENT));
                return;
            } catch (WebDriverException e) {
                if (System.nanoTime() > end) {
                    throw e;
                }
                pause();
            }
        }
    }

    /** Returns the console log so far, including Content Security Policy violations. */
    List<String> log() throws IOException, InterruptedException {
        for (var line : inSession("se/log", text("type", "browser"))) {
            log.add(Json.text(line, "message"));
        }
        return log;
    }

    /** Returns the CPU time that the browser's processes have used. */
    Duration cpu() {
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
