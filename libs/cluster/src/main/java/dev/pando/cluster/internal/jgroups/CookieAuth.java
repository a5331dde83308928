package dev.pando.cluster.internal.jgroups;

import dev.pando.cluster.JGroupsCookieToken;
import dev.pando.cluster.spi.Refusal;
import java.util.Optional;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.auth.AuthToken;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.AUTH;
import org.jgroups.protocols.AuthHeader;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.JoinRsp;
import org.jgroups.util.MessageBatch;
import org.jspecify.annotations.Nullable;

/// Checks the cookie of nodes that join or merge, and blocks all other messages of non-members. JGroups' own
/// protocol leaves those to the layers above, which trust every sender. A refused node is notified, and both sides
/// log the refusal.
final class CookieAuth extends AUTH {

    private final MessageFilter guard;
    private final RefusalListener reporter;
    private final ConnectionFailures contacts;

    /// @param cookies the cookies to present and accept, which may change
    CookieAuth(AuthToken cookies, MessageFilter guard, RefusalListener reporter, ConnectionFailures contacts) {
        this.guard = guard;
        this.reporter = reporter;
        this.contacts = contacts;
        setAuthToken(cookies);
        setId(ClassConfigurator.getProtocolId(AUTH.class));
    }

    @Override
    public String getName() {
        return AUTH.class.getSimpleName();
    }

    @Override
    public @Nullable Object up(Message message) {
        if (!guard.passes(message)) {
            return null;
        }
        noteRefusal(message);
        return super.up(message);
    }

    @Override
    public void up(MessageBatch batch) {
        batch.removeIf(message -> !guard.passes(message), true);
        if (!batch.isEmpty()) {
            batch.forEach(this::noteRefusal);
            super.up(batch);
        }
    }

    @Override
    protected boolean handleAuthHeader(GMS.GmsHeader asked, AuthHeader shown, Message message) {
        if (!needsAuthentication(message, asked) || getAuthToken().authenticate(shown.getToken(), message)) {
            return true;
        }
        switch (asked.getType()) {
            case GMS.GmsHeader.JOIN_REQ, GMS.GmsHeader.JOIN_REQ_WITH_STATE_TRANSFER, GMS.GmsHeader.MERGE_REQ -> {
                Optional<Object> address = address(message.getSrc());
                reporter.refused(
                        Refusal.COOKIE,
                        message.getSrc() + address.map(where -> " at " + where).orElse(""),
                        "it asks to join or to merge, and has another cookie");
                sendRejectionMessage(asked.getType(), message.getSrc(), "authentication failed");
            }
            // An answer to what this node has asked.
            default -> refusedBy(message.getSrc());
        }
        return false;
    }

    /// Notes whether this node's join was refused. The answer to a merge carries a cookie, and is checked with
    /// that.
    private void noteRefusal(Message message) {
        if (message.getHeader(GMS_ID) instanceof GMS.GmsHeader header && header.getType() == GMS.GmsHeader.JOIN_RSP) {
            JoinRsp answer = getJoinResponse(message);
            if (answer != null && answer.getFailReason() != null) {
                refusedBy(message.getSrc());
            }
        }
    }

    private void refusedBy(Address other) {
        contacts.refused(address(other).orElse(other), ConnectionFailures.ANOTHER_COOKIE);
    }

    private Optional<Object> address(Address of) {
        return Optional.ofNullable(down_prot.down(new Event(Event.GET_PHYSICAL_ADDRESS, of)));
    }

    /// Sends no cookie. JGroups' own method would reveal this node's cookie to a requester with a wrong one.
    @Override
    protected void sendMergeRejectionMessage(Address to) {
        down_prot.down(new EmptyMessage(to)
                .setFlag(Message.Flag.OOB)
                .putHeader(GMS_ID, new GMS.GmsHeader(GMS.GmsHeader.MERGE_RSP).setMergeRejected(true))
                .putHeader(id, new AuthHeader(new JGroupsCookieToken())));
    }
}
