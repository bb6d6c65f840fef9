package raft;

/** One action. The method of {@link Effects} with the same name describes it. */
public sealed interface Effect {
    record Send(ServerId to, Message message) implements Effect {}

    record Save(Disk disk) implements Effect {}

    record SetTimer(Timer timer, Timeout timeout) implements Effect {}

    record StopTimer(Timer timer) implements Effect {}

    record Apply(int index, Entry entry) implements Effect {}

    record Restore(int index, String data) implements Effect {}

    record NotLeader(ServerId leader) implements Effect {}

    record Want(String input) implements Effect {}
}
