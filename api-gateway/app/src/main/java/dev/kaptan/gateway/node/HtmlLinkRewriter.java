package dev.kaptan.gateway.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;

/**
 * Copies an HTML page, rewriting its link attributes and leaving all other bytes unchanged. It
 * buffers only one link at a time, regardless of page size. The syntax follows <a
 * href="https://html.spec.whatwg.org/multipage/parsing.html#tokenization">HTML's tokenizer</a>.
 */
final class HtmlLinkRewriter {

    /** The elements and attributes that upstream's proxy rewrites. */
    private static final Set<String> LINKS =
            Set.of(
                    """
                    a.href applet.codebase area.href audio.src base.href blockquote.cite
                    body.background button.formaction command.icon del.cite embed.src form.action
                    frame.longdesc frame.src head.profile html.manifest iframe.longdesc iframe.src
                    img.longdesc img.src img.usemap input.formaction input.src input.usemap ins.cite
                    link.href object.classid object.codebase object.data object.usemap q.cite
                    script.src source.src video.poster video.src
                    """
                            .split("\\s+"));

    /** Elements whose content is text, even if it looks like a tag. */
    private static final Set<String> RAW_TEXT_ELEMENTS =
            Set.of("script", "style", "textarea", "title", "xmp");

    private static final int MAX_NAME_LENGTH = 16;

    /** Longer attribute values are inline data, not links, so only their start is examined. */
    private static final int MAX_LINK_LENGTH = 8 * 1024;

    private final HtmlByteScanner html;
    private final UnaryOperator<String> links;

    HtmlLinkRewriter(InputStream in, OutputStream out, UnaryOperator<String> links) {
        this.html = new HtmlByteScanner(in, out);
        this.links = links;
    }

    void copy() throws IOException {
        while (passOpening()) {
            if (html.pass('!')) {
                comment();
            } else if (Character.isLetter(html.peek())) {
                element();
            }
        }
        html.flush();
    }

    /** Copies text up to and including the next {@code <}. Returns false at the end of the page. */
    private boolean passOpening() throws IOException {
        html.passWhile(c -> c != '<');
        return html.pass('<');
    }

    private void comment() throws IOException {
        if (!passAll("--")) {
            return;
        }
        int dashes = 2;
        while (html.peek() != HtmlByteScanner.END && !(dashes == 2 && html.pass('>'))) {
            if (html.pass('-')) {
                dashes = Math.min(dashes + 1, 2);
            } else {
                html.passWhile(c -> c != '-');
                dashes = 0;
            }
        }
    }

    private void element() throws IOException {
        String element = name();
        while (html.peek() != HtmlByteScanner.END && !html.pass('>')) {
            attribute(element);
        }
        if (RAW_TEXT_ELEMENTS.contains(element)) {
            boolean ended = false;
            while (!ended && passOpening()) {
                ended = passAll("/" + element);
            }
        }
    }

    private void attribute(String element) throws IOException {
        html.passWhile(c -> isSpace(c) || c == '/');
        String attribute = name();
        html.passWhile(HtmlLinkRewriter::isSpace);
        if (!html.pass('=')) {
            return;
        }
        html.passWhile(HtmlLinkRewriter::isSpace);
        int quote = html.peek();
        boolean quoted = html.pass('"') || html.pass('\'');
        IntPredicate inValue = quoted ? c -> c != quote : c -> !isSpace(c) && c != '>';
        if (LINKS.contains(element + "." + attribute)) {
            html.put(links.apply(html.take(inValue, MAX_LINK_LENGTH)));
        }
        html.passWhile(inValue);
        if (quoted) {
            html.pass((char) quote);
        }
    }

    /** Copies a tag or attribute name and returns it in lowercase, truncated if it is too long. */
    private String name() throws IOException {
        IntPredicate inName = c -> !isSpace(c) && c != '/' && c != '>' && c != '=';
        String name = html.take(inName, MAX_NAME_LENGTH);
        html.put(name);
        html.passWhile(inName);
        return name.toLowerCase(Locale.ROOT);
    }

    /** Copies input while it matches the text, and returns whether all of the text matched. */
    private boolean passAll(String text) throws IOException {
        for (int i = 0; i < text.length(); i++) {
            if (!html.pass(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isSpace(int c) {
        return c == ' ' || c == '\t' || c == '\n' || c == '\f' || c == '\r';
    }
}
