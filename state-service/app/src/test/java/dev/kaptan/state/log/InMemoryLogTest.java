package dev.kaptan.state.log;

class InMemoryLogTest extends ReplicatedLogContract {

    private final InMemoryLog.SimulatedDisk disk = new InMemoryLog.SimulatedDisk();

    @Override
    protected ReplicatedLog<Integer> open(RecordingStateMachine host) {
        return new InMemoryLog<>(host, disk);
    }
}
