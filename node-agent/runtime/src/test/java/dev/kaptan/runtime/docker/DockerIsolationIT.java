package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.IsolationContract;
import dev.kaptan.runtime.NodeUnderTest;

class DockerIsolationIT extends IsolationContract {

    @Override
    protected NodeUnderTest node() {
        return DockerTestNode.create();
    }
}
