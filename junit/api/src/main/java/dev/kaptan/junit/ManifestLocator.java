package dev.kaptan.junit;

import dev.kaptan.junit.internal.IsolatedRuntime;
import dev.kaptan.junit.internal.ManifestText;

import java.io.File;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the manifests at a location, with the test's class loader. */
final class ManifestLocator {

    /** Where fabric8's CRD generator and Quarkus write, on the class path and on disk. */
    private static final List<String> CRD_FOLDERS =
            List.of("META-INF/fabric8", "target/kubernetes", "build/kubernetes");

    private static final Pattern MANIFEST = Pattern.compile("[^/]+\\.(ya?ml|json)");

    private ManifestLocator() {}

    /**
     * Reads a file, or the files of a folder in the order of their names.
     *
     * @throws IllegalArgumentException if the location has no manifest
     */
    static List<ManifestText> read(String location) {
        try {
            return location.equals(Manifests.GENERATED_CRDS) ? generatedCrds() : required(location);
        } catch (IOException | URISyntaxException e) {
            throw new IllegalArgumentException(location + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static List<ManifestText> required(String location)
            throws IOException, URISyntaxException {
        var found = find(location);
        if (found.isEmpty()) {
            throw new IllegalArgumentException(
                    "%s: no YAML or JSON file on the class path or at %s"
                            .formatted(location, new File(location).getAbsolutePath()));
        }
        return found;
    }

    private static List<ManifestText> generatedCrds() throws IOException, URISyntaxException {
        var crds = new ArrayList<ManifestText>();
        for (var folder : CRD_FOLDERS) {
            find(folder).stream()
                    .filter(file -> file.name().endsWith("-v1.yml"))
                    .forEach(crds::add);
        }
        if (crds.isEmpty()) {
            throw new IllegalArgumentException(
                    "the build has generated no CRD in any of " + CRD_FOLDERS);
        }
        return crds;
    }

    private static List<ManifestText> find(String location) throws IOException, URISyntaxException {
        var context = Thread.currentThread().getContextClassLoader();
        var loader = context == null ? ManifestLocator.class.getClassLoader() : context;
        var resource = location.replaceAll("^/|/$", "");
        var byName = new TreeMap<String, ManifestText>();
        for (var url : Collections.list(loader.getResources(resource))) {
            read(resource, url).forEach(file -> byName.putIfAbsent(file.name(), file));
        }
        return byName.isEmpty() ? read(location, Path.of(location)) : List.copyOf(byName.values());
    }

    private static List<ManifestText> read(String name, URL url)
            throws IOException, URISyntaxException {
        if (url.getProtocol().equals("file")) {
            return read(name, Path.of(url.toURI()));
        }
        if (url.openConnection() instanceof JarURLConnection jar) {
            try (var files = FileSystems.newFileSystem(Path.of(jar.getJarFileURL().toURI()))) {
                return read(name, files.getPath(name));
            }
        }
        try (var in = url.openStream()) {
            return List.of(
                    new ManifestText(name, IsolatedRuntime.provider().readManifest(in, name)));
        }
    }

    /** Reads a file as UTF-8, up to the limit of a manifest. */
    static String text(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return IsolatedRuntime.provider().readManifest(in, file.toString());
        }
    }

    private static List<ManifestText> read(String name, Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return Files.exists(path) ? List.of(new ManifestText(name, text(path))) : List.of();
        }
        var found = new ArrayList<ManifestText>();
        try (var files = Files.list(path)) {
            for (var file : files.sorted().toList()) {
                if (MANIFEST.matcher(file.getFileName().toString()).matches()) {
                    found.addAll(read(name.replaceAll("/$", "") + "/" + file.getFileName(), file));
                }
            }
        }
        return found;
    }
}
