package dev.kaptan.benchmarks.etcd;

import dev.kaptan.benchmarks.process.LocalCommandRunner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the JVM command that runs the state service with the same options and AOT class cache as
 * the container image.
 *
 * @param lib the directory of the jars
 * @param options JVM options that replace the image's, if not empty
 * @param classCache whether to use the AOT cache, which is created if it is missing or outdated
 */
record ImageJvmCommand(Path lib, String options, boolean classCache) {

    private static final String IMAGE_OPTIONS = "@cli/src/main/dist/image/service-jvm.options";
    private static final String STATE_SERVICE = "dev.kaptan.state.StateApplication";

    /** Returns the command that starts the service, without the service's own arguments. */
    List<String> stateService() throws IOException, InterruptedException {
        var args = java();
        if (classCache) {
            var cache = lib.resolveSibling(STATE_SERVICE + ".aot");
            if (!Files.exists(cache) || modified(cache).compareTo(newestJar()) < 0) {
                train(cache);
            }
            args.add("-XX:AOTCache=" + cache);
        }
        args.addAll(List.of("-cp", classPath(), STATE_SERVICE));
        return args;
    }

    private void train(Path cache) throws IOException, InterruptedException {
        System.err.println("training " + cache);
        var args = java();
        args.addAll(
                List.of(
                        "-XX:AOTCacheOutput=" + cache,
                        "-cp",
                        classPath(),
                        "dev.kaptan.cli.Main",
                        "train",
                        "--store"));
        LocalCommandRunner.run(args);
    }

    private List<String> java() {
        var args = new ArrayList<String>();
        args.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        args.addAll(List.of((options.isEmpty() ? IMAGE_OPTIONS : options).split(" ", -1)));
        return args;
    }

    private String classPath() {
        return lib + "/*";
    }

    private FileTime newestJar() throws IOException {
        var newest = FileTime.fromMillis(0);
        try (var jars = Files.list(lib)) {
            for (var jar : jars.toList()) {
                newest = modified(jar).compareTo(newest) > 0 ? modified(jar) : newest;
            }
        }
        return newest;
    }

    private static FileTime modified(Path file) throws IOException {
        return Files.getLastModifiedTime(file);
    }
}
