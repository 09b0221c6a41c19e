package dev.kaptan.state.log;

/** A membership that rejects every change. */
enum FixedMembership implements MembershipOperations {
    INSTANCE;

    @Override
    public LogStatus.Member add(String peerUrl, boolean learner) {
        throw rejection();
    }

    @Override
    public void promote(long id) {
        throw rejection();
    }

    @Override
    public void remove(long id) {
        throw rejection();
    }

    @Override
    public void updatePeerUrl(long id, String peerUrl) {
        throw rejection();
    }

    @Override
    public void transferLeadership(long id) {
        throw rejection();
    }

    private static MembershipException rejection() {
        return new MembershipException(
                MembershipException.Reason.UNSUPPORTED,
                "this engine does not support membership changes");
    }
}
