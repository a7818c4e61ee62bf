// Each line of input starts a thread that prints it.
struct Log;

impl Log {
    fn append(line: String) {
        println!("{line}");
    }
}

fn main() {
    for line in std::io::stdin().lines() {
        std::thread::spawn(|| Log::append(line.unwrap()));
    }
}
