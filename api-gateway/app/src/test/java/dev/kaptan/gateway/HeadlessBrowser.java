package dev.kaptan.gateway;

import dev.kaptan.api.model.json.Json;
import static org.assertj.core.api.Assertions.assertThat;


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
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final HttpClient http = HttpClient.newHttpClient();
    private final Process driver;
    private final URI base;
    private final String session;
    private final List<String> log = new ArrayList<>();

    static boolean installed() {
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
     * @param folder takes the log of chromedriver
     */
    HeadlessBrowser(Path folder) throws IOException, InterruptedException {
        int port = FreePorts.any();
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

    private void awaitDriver() throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                call(HttpRequest.newBuilder(base.resolve("status")).GET());
                return;
            } catch (IOException e) {
                if (System.nanoTime() > end || !driver.isAlive()) {
                    close();
                    throw new IllegalStateException("chromedriver does not answer", e);
                }
                Thread.sleep(20);
            }
        }
    }

    /** Root may not use Chromium's sandbox; a container's /dev/shm is too small for it. */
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
        var answer = http.send(request.timeout(PATIENCE).build(), BodyHandlers.ofString());
        var value = Json.parse(answer.body()).path("value");
        if (answer.statusCode() != 200) {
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

    /** Chromium gives requests up when an interface comes or goes, as with each new container. */
    static final class NetworkChangedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static final String NETWORK_CHANGED = "ERR_NETWORK_CHANGED";

    void open(URI page) throws IOException, InterruptedException {
        inSession("url", Json.object().put("url", page.toString()));
        requireConnection(text("body"));
    }

    private static void requireConnection(String said) {
        if (said.contains(NETWORK_CHANGED)) {
            throw new NetworkChangedException();
        }
    }

    /** Waits until the element is there and can be clicked. */
    void click(String selector) throws IOException, InterruptedException {
        patiently(selector, element -> inSession(element + "/click", Json.object()));
    }

    void type(String selector, String text) throws IOException, InterruptedException {
        patiently(selector, element -> inSession(element + "/value", text("text", text)));
    }

    /** Waits for an element with this text in it. */
    void awaitText(String selector, String text) throws IOException, InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        String found = text(selector);
        while (!found.contains(text) && System.nanoTime() < end) {
            pause();
            found = text(selector);
        }
        assertThat(found).as(selector).contains(text);
    }

    /** The value of an expression of the page. */
    String value(String expression) throws IOException, InterruptedException {
        var body = text("script", "return String(" + expression + ")");
        body.putArray("args");
        return inSession("execute/sync", body).asString();
    }

    /** Waits until an expression of the page has this value. */
    void awaitValue(String expression, String expected) throws IOException, InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        String found = value(expression);
        while (!found.equals(expected) && System.nanoTime() < end) {
            pause();
            found = value(expression);
        }
        assertThat(found).as(expression).isEqualTo(expected);
    }

    /** What a promise of the page becomes. */
    String settled(String promise) throws IOException, InterruptedException {
        var script =
                "const tell = arguments[0]; (%s).then(v => tell(String(v)), e => tell(String(e)))";
        var body = text("script", script.formatted(promise));
        body.putArray("args");
        return inSession("execute/async", body).asString();
    }

    /** What a window of this size shows, as PNG. */
    byte[] picture(int width, int height) throws IOException, InterruptedException {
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

    private void patiently(String selector, ElementAction step) throws IOException, InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                var found =
                        inSession("element", text("using", "css selector").put("value", selector));
                step.on("element/" + Json.text(found, ELEMENT));
                return;
            } catch (WebDriverException e) {
                if (System.nanoTime() > end) {
                    throw e;
                }
                pause();
            }
        }
    }

    /** What the console says so far, violations of the content security policy among it. */
    List<String> log() throws IOException, InterruptedException {
        for (var line : inSession("se/log", text("type", "browser"))) {
            log.add(Json.text(line, "message"));
        }
        return log;
    }

    /** What the browser's processes have used so far. */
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
