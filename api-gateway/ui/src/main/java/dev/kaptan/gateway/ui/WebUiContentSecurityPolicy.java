package dev.kaptan.gateway.ui;

import dev.kaptan.service.Sha256;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Pattern;

/**
 * Builds the web UI's <a href="https://www.w3.org/TR/CSP3/">Content Security Policy</a>, which
 * allows scripts, styles and requests only from this server. The only inline script is the import
 * map, which browsers require to be inline, and the policy allows it by hash. It also requires
 * Trusted Types, so that strings cannot be injected as HTML. The only Trusted Types policy, in
 * {@code terminal.js}, accepts one constant string.
 */
final class WebUiContentSecurityPolicy {

    private static final Pattern IMPORT_MAP =
            Pattern.compile("<script type=\"importmap\">(.*?)</script>", Pattern.DOTALL);

    private WebUiContentSecurityPolicy() {}

    /** Returns the policy for the HTML page at the given class path resource. */
    static String of(String page) {
        var imports = IMPORT_MAP.matcher(read(page));
        if (!imports.find()) {
            throw new IllegalStateException(page + " has no import map");
        }
        return "default-src 'none'; script-src 'self' 'sha256-%s'; connect-src 'self';"
                        .formatted(hash(imports.group(1)))
                + " style-src 'self'; img-src 'self'; base-uri 'none'; form-action 'none';"
                + " frame-ancestors 'none'; require-trusted-types-for 'script';"
                + " trusted-types default";
    }

    private static String read(String page) {
        try (var file = WebUiContentSecurityPolicy.class.getResourceAsStream(page)) {
            if (file == null) {
                throw new FileNotFoundException(page + " is missing from the class path");
            }
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String hash(String script) {
        return Base64.getEncoder().encodeToString(Sha256.of(script));
    }
}
