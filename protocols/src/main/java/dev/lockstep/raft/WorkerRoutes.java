package dev.lockstep.raft;

import dev.lockstep.host.WorkerPlan;
import dev.lockstep.node.Message;
import dev.lockstep.raft.ClientMessage.Answer;
import dev.lockstep.raft.ClientMessage.ClientRequest;
import dev.lockstep.raft.ClientMessage.ReadAnswer;
import dev.lockstep.raft.ClientMessage.SessionExpired;
import dev.lockstep.raft.ClientMessage.SessionOpened;
import dev.lockstep.raft.RaftMessage.Proposal;
import dev.lockstep.raft.ServerMessage.AppendEntries;
import dev.lockstep.raft.ServerMessage.InstallSnapshot;

/** The threads that Raft's messages pass with {@link ReplicationOptions#workerThreads}. */
final class WorkerRoutes implements WorkerPlan {

    @Override
    public Route routeOf(Message message) {
        if (message instanceof AppendEntries
                || message instanceof ClientRequest
                || message instanceof InstallSnapshot) {
            return Route.DATA;
        }
        if (message instanceof Answer
                || message instanceof ReadAnswer
                || message instanceof SessionOpened
                || message instanceof SessionExpired) {
            return Route.RESULT;
        }
        return message instanceof Proposal ? Route.RELAYED : Route.MAIN;
    }
}
