package dev.kaptan.build;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PinnedActionsTest {

    /** The owner of an action can move a tag, and the release workflow has the signing key. */
    @Test
    void eachThirdPartyActionIsPinnedToACommit() throws Exception {
        assertThat(new Checkout(SourceTree.ROOT).run("grep -rhoE 'uses: .*' .github").lines())
                .isNotEmpty()
                .allMatch(line -> line.matches("uses: (\\./.*|\\S+@\\p{XDigit}{40} # v[\\d.]+)"));
    }
}
