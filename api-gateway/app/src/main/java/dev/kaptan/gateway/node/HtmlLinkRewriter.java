package dev.kaptan.gateway.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;

/**
 * Copies an HTML page and rewrites the attributes that are links; all other bytes stay. It holds
 * one link at a time, whatever the size of the page. The syntax is that of <a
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

    /** Elements whose content is text, even where it looks like a tag. */
    private static final Set<String> TEXTS = Set.of("script", "style", "textarea", "title", "xmp");

    private static final int LONGEST_NAME = 16;

    /** Longer values are data rather than links; only their beginning is looked at. */
    private static final int LONGEST_LINK = 8 * 1024;

    private final HtmlByteScanner page;
    private final UnaryOperator<String> links;

    HtmlLinkRewriter(InputStream in, OutputStream out, UnaryOperator<String> links) {
        this.page = new HtmlByteScanner(in, out);
        this.links = links;
    }

    void copy() throws IOException {
        while (passOpening()) {
            if (page.pass('!')) {
                comment();
            } else if (Character.isLetter(page.peek())) {
                element();
            }
        }
        page.flush();
    }

    /** Passes text and the next {@code <}; false at the end of the page. */
    private boolean passOpening() throws IOException {
        page.passWhile(c -> c != '<');
        return page.pass('<');
    }

    private void comment() throws IOException {
        if (!passAll("--")) {
            return;
        }
        int dashes = 2;
        while (page.peek() != HtmlByteScanner.END && !(dashes == 2 && page.pass('>'))) {
            if (page.pass('-')) {
                dashes = Math.min(dashes + 1, 2);
            } else {
                page.passWhile(c -> c != '-');
                dashes = 0;
            }
        }
    }

    private void element() throws IOException {
        String element = name();
        while (page.peek() != HtmlByteScanner.END && !page.pass('>')) {
            attribute(element);
        }
        if (TEXTS.contains(element)) {
            boolean ended = false;
            while (!ended && passOpening()) {
                ended = passAll("/" + element);
            }
        }
    }

    private void attribute(String element) throws IOException {
        page.passWhile(c -> isSpace(c) || c == '/');
        String attribute = name();
        page.passWhile(HtmlLinkRewriter::isSpace);
        if (!page.pass('=')) {
            return;
        }
        page.passWhile(HtmlLinkRewriter::isSpace);
        int quote = page.peek();
        boolean quoted = page.pass('"') || page.pass('\'');
        IntPredicate inValue = quoted ? c -> c != quote : c -> !isSpace(c) && c != '>';
        if (LINKS.contains(element + "." + attribute)) {
            page.put(links.apply(page.take(inValue, LONGEST_LINK)));
        }
        page.passWhile(inValue);
        if (quoted) {
            page.pass((char) quote);
        }
    }

    /** Passes a name and returns its beginning in lower case. */
    private String name() throws IOException {
        IntPredicate inName = c -> !isSpace(c) && c != '/' && c != '>' && c != '=';
        String name = page.take(inName, LONGEST_NAME);
        page.put(name);
        page.passWhile(inName);
        return name.toLowerCase(Locale.ROOT);
    }

    /** Passes as much of a text as the page goes on with. */
    private boolean passAll(String text) throws IOException {
        for (int i = 0; i < text.length(); i++) {
            if (!page.pass(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isSpace(int c) {
        return c == ' ' || c == '\t' || c == '\n' || c == '\f' || c == '\r';
    }
}
