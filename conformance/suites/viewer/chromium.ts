export const executablePath: string = process.env.MUSTER_CHROMIUM ?? '/usr/bin/chromium'
