package dev.kaptan.cli.neighbours;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

/** CRDs with large schemas, and clients that request every document that is generated from them. */
final class LargeCrdSchemas {

    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String PROTOBUF =
            "application/com.github.proto-openapi.spec.v2@v1.0+protobuf";
    private static final String GROUP = "large.example.com";
    private static final int FIELDS = 1000;

    private record Document(String path, String accept) {}

    private static final List<Document> DOCUMENTS =
            List.of(
                    new Document("/openapi/v2", NoisyNeighborScenario.JSON),
                    new Document("/openapi/v2", PROTOBUF),
                    new Document("/openapi/v3/apis/" + GROUP + "/v1", NoisyNeighborScenario.JSON));

    private final NoisyTenant loud;
    private int count;

    LargeCrdSchemas(NoisyTenant loud) {
        this.loud = loud;
    }

    /** Adds a CRD of about 200 KB. */
    void addCrd() throws Exception {
        String fields =
                IntStream.range(0, FIELDS)
                        .mapToObj(i ->
                                "\"f%d\": {\"type\": \"string\", \"description\": \"%s\"}"
                                        .formatted(i, ("Field " + i + ". ").repeat(15)))
                        .collect(Collectors.joining(","));
        var response =
                loud.create(
                        CRDS,
                        """
                        {"metadata": {"name": "large%1$ds.%2$s"}, "spec": {"group": "%2$s", "scope": "Cluster",
                          "names": {"plural": "large%1$ds", "kind": "Large%1$d"},
                          "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema":
                            {"type": "object", "externalDocs": {"url": "https://example.com"}, "properties": {%3$s}}}}]}}
                        """
                                .formatted(count, GROUP, fields));
        assertThat(response.code()).as(response.text()).isEqualTo(201);
        loud.await("/apis/" + GROUP + "/v1", "\"Large" + count++ + "\"");
    }

    /** Requests each document and never reads the responses. */
    void leaveUnread() throws IOException {
        loud.openAndAbandon("GET /openapi/v3", "\r\n");
        for (Document document : DOCUMENTS) {
            loud.openAndAbandon(
                    "GET " + document.path(), "Accept: " + document.accept() + "\r\n\r\n");
        }
    }

    /**
     * Reads each document as a browser does; it must be complete and be sent in its cached form.
     */
    void assertComplete() throws IOException {
        for (Document document : DOCUMENTS) {
            String headers =
                    "Accept: %s\r\nAccept-Encoding: gzip\r\nUser-Agent: Mozilla/5.0\r\nConnection: close\r\n\r\n"
                            .formatted(document.accept());
            byte[] response =
                    loud.openAndAbandon("GET " + document.path(), headers)
                            .getInputStream()
                            .readAllBytes();
            String text = new String(response, ISO_8859_1);
            int body = text.indexOf("\r\n\r\n") + 4;
            assertThat(text.substring(0, body))
                    .startsWith("HTTP/1.1 200")
                    .contains("Content-Length: " + (response.length - body));
            var gzip =
                    new GZIPInputStream(
                            new ByteArrayInputStream(response, body, response.length - body));
            String plain = new String(gzip.readAllBytes(), ISO_8859_1);
            assertThat(IntStream.range(0, count))
                    .as("kinds in %s", document)
                    .allMatch(i -> plain.contains("com.example.large.v1.Large" + i + "List"));
        }
    }

    void delete() throws Exception {
        for (int i = 0; i < count; i++) {
            loud.send("DELETE", CRDS + "/large" + i + "s." + GROUP, NoisyNeighborScenario.JSON, "");
        }
    }
}
