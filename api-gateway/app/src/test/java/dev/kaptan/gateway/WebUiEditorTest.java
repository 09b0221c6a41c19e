package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.HeadlessBrowser;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/** The YAML editor applies what it has shown, and keeps drafts. */
@Tag("nightly")
class WebUiEditorTest {

    private static final String CORE = "/api/v1/namespaces/default/";
    private static final String EDITOR = "document.querySelector('.editor')?.shadowRoot";
    private static final String DRAFT =
            EDITOR
                    + "?.querySelectorAll('.cm-line').values().map(line => line.textContent)"
                    + ".toArray().join('\\n')";
    private static final String BACKSPACE = "\uE003";
    private static final String ENTER = "\uE006";

    @TempDir static Path folder;
    private static WebUiDriver cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = new WebUiDriver(folder);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Replaces the draft with the result of a script, in which it is {@code text}. */
    static void edit(HeadlessBrowser browser, String script) throws Exception {
        browser.awaitValue(DRAFT + " === undefined", "false");
        browser.evaluate(
                """
                (view => {
                  const insert = (text => %s)(String(view.state.doc));
                  view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert }, selection: { anchor: insert.length } });
                })(%s.querySelector(".cm-content").cmView.view)
                """
                        .formatted(script, EDITOR));
    }

    static void awaitDraft(HeadlessBrowser browser, String text) throws Exception {
        browser.awaitValue(DRAFT + "?.includes('" + text + "')", "true");
    }

    private static void apply(HeadlessBrowser browser) throws Exception {
        browser.click("#apply:enabled");
        browser.awaitText("#edit", "Edit");
    }

    private static String editConfigMap(HeadlessBrowser browser, String name) throws Exception {
        cluster.create(
                CORE + "configmaps",
                """
                {"metadata": {"name": "%s"}, "data": {"a": "one", "b": "two"}}
                """
                        .formatted(name));
        browser.open(cluster.uiUri("/object/core/configmaps/default/" + name + "/yaml"));
        browser.awaitText(".yaml pre", name);
        browser.click("#edit");
        return CORE + "configmaps/" + name;
    }

    private static String data(String path) throws Exception {
        return Json.parse(cluster.read(path)).path("data").toString().replace("\"", "");
    }

    @Test
    void changesOfOthersAreMergedOrShown() throws Exception {
        var cases = Files.readString(Path.of("src/test/resources/ui/merge-check.js"));
        cluster.visit((browser, attempt) -> {
            cluster.open(browser, "/");
            assertThat(browser.awaitPromise(cases)).isEmpty();
            mergesStatusAndOtherFields(browser, "web-" + attempt);
            showsAConflict(browser, editConfigMap(browser, "conflict-" + attempt));
            pasteKeepsTheChangesOfOthers(browser, "block-" + attempt, "metadata:\\n    name: %s");
            pasteKeepsTheChangesOfOthers(browser, "flow-" + attempt, "metadata: {name: %s}");
        });
    }

    private static void mergesStatusAndOtherFields(HeadlessBrowser browser, String name)
            throws Exception {
        var path = "/apis/apps/v1/namespaces/default/deployments";
        cluster.create(
                path,
                """
                {"metadata": {"name": "%s"}, "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": {
                  "metadata": {"labels": {"app": "web"}},
                  "spec": {"containers": [{"name": "main", "image": "app:1", "env": [{"name": "A", "value": "old"}]}]}}}}
                """
                        .formatted(name));
        path += "/" + name;
        browser.open(cluster.uiUri("/object/apps/deployments/default/" + name + "/yaml"));
        browser.click("#edit");
        edit(browser, "text.replace(/value: .?old.?/, 'value: new')");
        cluster.patch(path + "/status", "{\"status\": {\"replicas\": 1}}");
        var place = "JSON.stringify(document.querySelector('#preview').getBoundingClientRect())";
        var before = browser.evaluate(place);
        browser.click("#preview");
        browser.awaitText(".diff .added", "new");
        assertThat(browser.evaluate(place)).as("what a second click hits").isEqualTo(before);
        assertThat(browser.evaluate("document.querySelectorAll('.added, .removed').length"))
                .isEqualTo("2");
        cluster.patch(path, "{\"spec\": {\"replicas\": 7}}");
        apply(browser);
        assertThat(cluster.read(path)).contains("\"replicas\":7", "\"value\":\"new\"");
    }

    private static void showsAConflict(HeadlessBrowser browser, String path) throws Exception {
        edit(browser, "text.replace(/ a: .*/, ' a: mine')");
        browser.click("#preview");
        browser.awaitText(".diff .added", "mine");
        cluster.patch(path, "{\"data\": {\"a\": \"theirs\", \"b\": \"too\"}}");
        browser.click("#apply");
        browser.awaitText(".conflict", "data.a");
        browser.awaitText(".conflict .mine", "mine");
        browser.awaitText(".conflict .theirs", "theirs");
        assertThat(data(path)).isEqualTo("{a:theirs,b:too}");
        browser.click("#mine");
        browser.awaitText(".diff .removed", "theirs");
        apply(browser);
        assertThat(data(path)).isEqualTo("{a:mine,b:too}");
    }

    private static void pasteKeepsTheChangesOfOthers(
            HeadlessBrowser browser, String name, String metadata) throws Exception {
        var path = editConfigMap(browser, name);
        edit(
                browser,
                "'apiVersion: v1\\nkind: ConfigMap\\n%s\\ndata: {a: pasted, b: two}'"
                        .formatted(metadata.formatted(name)));
        browser.click("#preview");
        browser.awaitText(".diff .added", "pasted");
        cluster.patch(path, "{\"data\": {\"b\": \"changed\", \"c\": \"added\"}}");
        apply(browser);
        assertThat(data(path)).isEqualTo("{a:pasted,b:changed,c:added}");
    }

    @Test
    void keysGoToTheEditorAndALongDraftStaysWhole() throws Exception {
        cluster.visit((browser, attempt) -> {
            cluster.open(browser, "/");
            var path = editConfigMap(browser, "typed-" + attempt);
            edit(
                    browser,
                    """
                    text.replace(/^data:\\n.*\\n.*\\n/m, "") + "data:"
                      + Array.from({ length: 3000 }, (_, i) => `\\n  key-${i}: x`).join("")\
                    """);

            // Enter keeps the indentation, and the others are shortcuts of the page.
            browser.press(ENTER + "j: k/?ş" + BACKSPACE + "İ");
            browser.click("#preview");
            apply(browser);

            var data = Json.parse(cluster.read(path)).path("data");
            assertThat(data).hasSize(3001);
            assertThat(data.path("j").asString()).isEqualTo("k/?İ");
        });
    }

    @Test
    void aDraftSurvivesUntilItIsDiscarded() throws Exception {
        cluster.visit((browser, attempt) -> {
            cluster.open(browser, "/");
            var path = editConfigMap(browser, "kept-" + attempt);
            edit(browser, "text + 'bogus: typed!'");
            browser.click("#preview");
            browser.awaitText(".yaml [role=alert]", "unknown field");
            edit(browser, "text.replace('bogus:', '#')");
            browser.click("#preview");
            browser.click("#continue");
            browser.press(BACKSPACE);
            browser.awaitValue(DRAFT + ".endsWith('# typed')", "true");
            browser.click(".tabs a");
            browser.awaitText(".tabs", "YAML (draft)");
            browser.evaluate("history.back()");
            awaitDraft(browser, "# typed");
            browser.reload();
            awaitDraft(browser, "# typed");
            browser.click(".top button:last-of-type");
            browser.awaitText(".sign-in", "Token");
            browser.open(cluster.loginLink());
            awaitDraft(browser, "# typed");
            cluster.delete(path);
            browser.awaitText(".object", "was not found");
            awaitDraft(browser, "# typed");
            browser.click("#discard");
            browser.click("dialog .danger");
            browser.awaitValue(DRAFT, "undefined");
            keepsASecretInMemory(browser, "secret-" + attempt);
        });
    }

    private static void keepsASecretInMemory(HeadlessBrowser browser, String name)
            throws Exception {
        var stored = "JSON.stringify([sessionStorage, localStorage, history.state])";
        var page = "/object/core/secrets/default/" + name + "/yaml";
        cluster.create(CORE + "secrets", "{\"metadata\": {\"name\": \"%s\"}}".formatted(name));
        browser.open(cluster.uiUri(page));
        browser.click("#edit");
        edit(browser, "text + '# hunter2'");
        browser.click(".tabs a");
        browser.click(".tabs a[href$=yaml]");
        awaitDraft(browser, "hunter2");
        assertThat(browser.evaluate(stored)).doesNotContain("hunter2");
        assertThat(
                        browser.evaluate(
                                "dispatchEvent(new Event('beforeunload', { cancelable: true }))"))
                .as("leaves without a confirmation")
                .isEqualTo("false");
        browser.click("#discard");
        browser.click("dialog .danger");

        browser.open(URI.create(cluster.plainLoginLink() + "&page=%23" + page));
        browser.click("#edit");
        edit(browser, "text + '# hunter3'");
        browser.awaitValue(
                "dispatchEvent(new Event('beforeunload', { cancelable: true }))", "true");
        assertThat(browser.evaluate(stored)).doesNotContain("hunter3");
        browser.open(URI.create(cluster.plainLoginLink() + "&page=%23" + page));
        awaitDraft(browser, "hunter3");
    }
}
