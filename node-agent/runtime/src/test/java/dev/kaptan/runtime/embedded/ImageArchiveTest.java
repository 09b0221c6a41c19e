package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

class ImageArchiveTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    manifest.json | [{"RepoTags": ["a:1"]}, {"RepoTags": ["localhost/b:2"]}] | docker.io/library/a:1 localhost/b:2
                    manifest.json | [{"RepoTags": null}] | ''
                    ./index.json | {"manifests": [{"annotations": {"io.containerd.image.name": "a:1", "org.opencontainers.image.ref.name": "1"}}]} | a:1
                    index.json | {"manifests": [{}, {"annotations": {"org.opencontainers.image.ref.name": "a:1"}}]} | a:1
                    index.json | {"manifests": [{"annotations": {"org.opencontainers.image.ref.name": "latest"}}]} | ''
                    layer/index.json | no JSON | ''
                    """)
    void findsTheNamesThatContainerdStores(String file, String content, String names)
            throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(bytes)) {
            var entry = new TarArchiveEntry(file);
            entry.setSize(content.length());
            tar.putArchiveEntry(entry);
            tar.write(content.getBytes(UTF_8));
            tar.closeArchiveEntry();
        }

        var archive = ImageArchive.read(new ByteArrayInputStream(bytes.toByteArray()));

        assertThat(String.join(" ", archive.names())).isEqualTo(names);
    }

    @ParameterizedTest
    @CsvSource({
        "r:5000/a:1, r:5000/a:1 r:5000/a@sha256:0",
        "r:5000/a@sha256:0, r:5000/a@sha256:0",
        "a:1@sha256:0, docker.io/library/a:1 docker.io/library/a@sha256:0"
    })
    void anImageIsKnownByItsTagAndItsDigest(String name, String references) throws IOException {
        var index =
                "{'manifests': [{'digest': 'sha256:0', 'annotations': {'io.containerd.image.name':"
                        + " '%s'}}]}";
        var archive =
                new ImageArchive(
                        MissingNode.getInstance(),
                        new ObjectMapper().readTree(index.formatted(name).replace('\'', '"')));

        assertThat(archive.referencesOf(name)).containsExactly(references.split(" "));
    }
}
