// A node for Maelstrom's broadcast workload. It gossips with its neighbors, and repeats what they haven't acknowledged.
//
//	GOOS=wasip1 GOARCH=wasm go build -o broadcast.wasm broadcast.go
//	dsys run dsys/maelstrom/broadcast --program broadcast.wasm
package main

import (
	"bufio"
	"encoding/json"
	"log"
	"maps"
	"os"
	"slices"
	"sync"
	"time"
)

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

type body struct {
	Type      string              `json:"type"`
	MsgID     int                 `json:"msg_id,omitempty"`
	InReplyTo int                 `json:"in_reply_to,omitempty"`
	NodeID    string              `json:"node_id,omitempty"`
	Topology  map[string][]string `json:"topology,omitempty"`
	Message   int                 `json:"message,omitempty"`
	Messages  []int               `json:"messages,omitzero"`
}

type node struct {
	sync.Mutex
	id   string
	seen map[int]bool
	// For each neighbor, the messages that it hasn't acknowledged.
	pending map[string]map[int]bool
	out     *json.Encoder
}

func (n *node) send(dest string, b body) {
	if err := n.out.Encode(message{n.id, dest, b}); err != nil {
		log.Fatal(err)
	}
}

func (n *node) learn(value int, from string) {
	if n.seen[value] {
		return
	}
	n.seen[value] = true
	for neighbor, pending := range n.pending {
		if neighbor != from {
			pending[value] = true
			n.send(neighbor, body{Type: "gossip", Messages: []int{value}})
		}
	}
}

func (n *node) repeat() {
	n.Lock()
	defer n.Unlock()
	for neighbor, pending := range n.pending {
		if len(pending) > 0 {
			n.send(neighbor, body{Type: "gossip", Messages: slices.Sorted(maps.Keys(pending))})
		}
	}
}

func (n *node) handle(m message) {
	n.Lock()
	defer n.Unlock()
	reply := body{Type: m.Body.Type + "_ok", InReplyTo: m.Body.MsgID}
	switch m.Body.Type {
	case "init":
		n.id = m.Body.NodeID
	case "topology":
		log.Println("neighbors:", m.Body.Topology[n.id])
		for _, neighbor := range m.Body.Topology[n.id] {
			n.pending[neighbor] = map[int]bool{}
		}
	case "broadcast":
		n.learn(m.Body.Message, m.Src)
	case "read":
		reply.Messages = append([]int{}, slices.Sorted(maps.Keys(n.seen))...)
	case "gossip":
		for _, value := range m.Body.Messages {
			n.learn(value, m.Src)
		}
		reply.Messages = m.Body.Messages
	case "gossip_ok":
		for _, value := range m.Body.Messages {
			delete(n.pending[m.Src], value)
		}
		return
	}
	n.send(m.Src, reply)
}

func main() {
	n := &node{seen: map[int]bool{}, pending: map[string]map[int]bool{}, out: json.NewEncoder(os.Stdout)}
	go func() {
		for range time.Tick(500 * time.Millisecond) {
			n.repeat()
		}
	}()
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var m message
		if err := json.Unmarshal(lines.Bytes(), &m); err != nil {
			log.Fatal(err)
		}
		go n.handle(m)
	}
}
