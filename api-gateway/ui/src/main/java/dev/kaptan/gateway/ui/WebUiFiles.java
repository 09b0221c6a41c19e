package dev.kaptan.gateway.ui;

import dev.kaptan.gateway.assets.WebJars;

import org.jspecify.annotations.Nullable;

import java.util.regex.Pattern;

/** Locates the files of the web UI, and of its libraries, on the class path. */
final class WebUiFiles {

    private static final String ROOT = "/dev/kaptan/gateway/ui/";

    static final String PAGE = ROOT + "page.html";

    private static final Pattern OWN_FILE = Pattern.compile("[a-z0-9-]+\\.(?:js|css|svg)");

    private WebUiFiles() {}

    /** Returns the resource for a name in a URL, or null if there is none. */
    static @Nullable String resource(String name) {
        return switch (name) {
            case "" -> PAGE;
            case "preact.js" -> webJar("preact") + "dist/preact.module.js";
            case "hooks.js" -> webJar("preact") + "hooks/dist/hooks.module.js";
            case "htm.js" -> mvnpm("", "htm") + "dist/htm.module.js";
            case "xterm.js" -> webJar("xterm") + "lib/xterm.js";
            case "xterm.css" -> webJar("xterm") + "css/xterm.css";
            case "codemirror-commands.js" -> mvnpm(".at.codemirror", "commands") + "dist/index.js";
            case "codemirror-lang-yaml.js" ->
                    mvnpm(".at.codemirror", "lang-yaml") + "dist/index.js";
            case "codemirror-language.js" -> inScope("codemirror", "language");
            case "codemirror-search.js" -> inScope("codemirror", "search");
            case "codemirror-state.js" -> inScope("codemirror", "state");
            case "codemirror-view.js" -> mvnpm(".at.codemirror", "view") + "dist/index.js";
            case "lezer-common.js" -> inScope("lezer", "common");
            case "lezer-highlight.js" -> mvnpm(".at.lezer", "highlight") + "dist/index.js";
            case "lezer-lr.js" -> inScope("lezer", "lr");
            case "lezer-yaml.js" -> inScope("lezer", "yaml");
            case "find-cluster-break.js" ->
                    mvnpm(".at.marijn", "find-cluster-break") + "src/index.js";
            case "crelt.js" -> mvnpm("", "crelt") + "index.js";
            case "style-mod.js" -> mvnpm("", "style-mod") + "src/style-mod.js";
            case "w3c-keyname.js" -> mvnpm("", "w3c-keyname") + "index.js";
            default -> ownResource(name);
        };
    }

    private static String webJar(String artifact) {
        return WebJars.directory("org.webjars.npm", artifact, "webjars");
    }

    private static String mvnpm(String groupSuffix, String artifact) {
        return WebJars.directory("org.mvnpm" + groupSuffix, artifact, "_static");
    }

    /** Returns the module of one of mvnpm's newer jars, whose paths contain the npm scope. */
    private static String inScope(String scope, String artifact) {
        return WebJars.directory("org.mvnpm.at." + scope, artifact, "_static/at/" + scope)
                + "dist/index.js";
    }

    private static @Nullable String ownResource(String name) {
        boolean exists =
                OWN_FILE.matcher(name).matches()
                        && WebUiFiles.class.getResource(ROOT + name) != null;
        return exists ? ROOT + name : null;
    }
}
