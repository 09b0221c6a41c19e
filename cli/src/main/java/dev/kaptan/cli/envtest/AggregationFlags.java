package dev.kaptan.cli.envtest;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.gateway.node.ExtensionTlsContextCache;
import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.service.FileLimit;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The flags with which kube-apiserver authenticates to extension API servers. */
final class AggregationFlags {

    @Option(names = "--proxy-client-cert-file")
    private @Nullable Path certificate;

    @Option(names = "--proxy-client-key-file")
    private @Nullable Path key;

    @Option(names = "--requestheader-client-ca-file")
    private @Nullable Path authority;

    @Option(names = "--requestheader-allowed-names", split = ",")
    private List<String> allowedNames = List.of();

    @Option(names = "--requestheader-username-headers", split = ",")
    private List<String> userHeaders = List.of();

    @Option(names = "--requestheader-uid-headers", split = ",")
    private List<String> uidHeaders = List.of();

    @Option(names = "--requestheader-group-headers", split = ",")
    private List<String> groupHeaders = List.of();

    @Option(names = "--requestheader-extra-headers-prefix", split = ",")
    private List<String> extraPrefixes = List.of();

    /** Returns the TLS contexts, which present the proxy's certificate if both files are given. */
    ExtensionTlsContextCache tls() {
        return new ExtensionTlsContextCache(
                certificate == null || key == null ? null : PemFiles.identity(certificate, key));
    }

    /** Returns the data of the ConfigMap {@code extension-apiserver-authentication}. */
    Map<String, String> authentication(@Nullable Path clientCa) {
        var data = new HashMap<String, String>();
        if (clientCa != null) {
            data.put("client-ca-file", read(clientCa));
        }
        if (authority != null) {
            data.put("requestheader-client-ca-file", read(authority));
            data.put("requestheader-allowed-names", json(allowedNames));
            data.put("requestheader-username-headers", json(userHeaders));
            data.put("requestheader-uid-headers", json(uidHeaders));
            data.put("requestheader-group-headers", json(groupHeaders));
            data.put("requestheader-extra-headers-prefix", json(extraPrefixes));
        }
        return data;
    }

    private static String json(List<String> values) {
        var array = Json.array();
        values.stream().filter(value -> !value.isEmpty()).forEach(array::add);
        return array.toString();
    }

    private static String read(Path file) {
        try {
            return FileLimit.SETTINGS.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
