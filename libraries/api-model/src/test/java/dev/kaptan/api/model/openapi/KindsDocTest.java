package dev.kaptan.api.model.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.GoldenFiles;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;

/**
 * Compares the served API with that of Kubernetes and documents the result. {@code
 * upstream/api.txt} is an extract of Kubernetes' {@code api/openapi-spec/swagger.json}, and {@code
 * -Dkaptan.swagger=FILE} regenerates it. The entries of {@code upstream/left-out.txt} were found by
 * searching the sources for each field name.
 */
class KindsDocTest {

    private static final Path UPSTREAM = Path.of("src/test/resources/upstream");
    private static final Path PAGE = Path.of("../../docs/reference/kinds.md");

    private static final String COMMAND =
            "mvn -pl libraries/api-model -am test -Dtest=KindsPageTest -Dkaptan.rewrite=golden"
                    + " -Dsurefire.failIfNoSpecifiedTests=false";

    private static final String INTRODUCTION =
            """
            # Kinds
            What Kaptan serves of the stable API of Kubernetes v1.36. [Coverage](compatibility.md) tells what it does with it.
            `%s`
            writes this page from the declarations in `libraries/api-model/src/main/kinds`, an extract of Kubernetes' OpenAPI document and `libraries/api-model/src/test/resources/upstream/left-out.txt`.

            All operations are create, delete, deletecollection, get, list, patch, update and, with list, watch. All fields are checked, stored and shown, also those that do nothing.
            """
                    .formatted(COMMAND);

    private final ApiSurface own =
            ApiSurface.of(
                    FragmentJoiner.tree(
                            new OpenApiDocuments(BuiltInKinds.kinds(), "v1.36.0").v2()));
    private final ApiSurface upstream = upstream();
    private final UnsupportedApiList apiList = leftOut();

    private static ApiSurface upstream() {
        try {
            var file = UPSTREAM.resolve("api.txt");
            var document = System.getProperty("kaptan.swagger");
            if (document != null) {
                var tree = Json.parseObject(Files.readAllBytes(Path.of(document)));
                Files.writeString(file, ApiSurface.of(tree).text());
            }
            return ApiSurface.parse(Files.readAllLines(file));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static UnsupportedApiList leftOut() {
        try {
            return UnsupportedApiList.parse(Files.readAllLines(UPSTREAM.resolve("left-out.txt")));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Test
    void everyOmissionHasAReason() {
        var missing = new ArrayList<String>();
        upstream.resources()
                .forEach((name, resource) -> {
                    var served = own.resources().get(name);
                    for (var verb : resource.verbs()) {
                        if ((served == null || !served.verbs().contains(verb))
                                && apiList.reason(name, verb) == null) {
                            missing.add(name + " " + verb);
                        }
                    }
                });
        upstream.types()
                .forEach((type, fields) -> {
                    var known = own.types().getOrDefault(type, Map.of());
                    for (var field : fields.keySet()) {
                        if (!known.containsKey(field) && apiList.reason(type, field) == null) {
                            missing.add(type + " " + field);
                        }
                    }
                });
        assertThat(missing).as("add them, or a reason to upstream/left-out.txt").isEmpty();
    }

    @Test
    void everyReasonRefersToAnExistingApi() {
        assertThat(apiList.entries().keySet())
                .allSatisfy(each -> {
                    int space = each.lastIndexOf(' ');
                    var what = each.substring(0, space);
                    var part = each.substring(space + 1);
                    var resource = upstream.resources().get(what);
                    if (resource == null) {
                        var fields = upstream.types().get(what);
                        assertThat(fields).as(what).isNotNull();
                        assertThat(part.equals("*") || fields.containsKey(part)).isTrue();
                    } else {
                        assertThat(resource.verbs()).contains(part);
                        var served = own.resources().get(what);
                        assertThat(served != null && served.verbs().contains(part))
                                .as("it is served by now")
                                .isFalse();
                    }
                });
    }

    @Test
    void theDocumentIsUpToDate() throws IOException {
        GoldenFiles.check(PAGE, new KindsDoc(upstream, own, apiList).text(INTRODUCTION));
    }
}
